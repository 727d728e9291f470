# shellcheck shell=bash
# A machine reboots during a command that is safe to repeat, once in order and once by force. upg runs the command again without asking.

first=$(followers | sed -n 1p)
cat > swap.upg << 'END'
playbook "Swap"
inventory { group etcd { nodes 3 } }
foreach node in etcd { remote node on resume rerun timeout 5m "sh /var/tmp/swap" }
END
put "$first" /var/tmp/swap <<< '[ -e /var/tmp/begun ] || { touch /var/tmp/begun; sleep 600; }'

for options in --no-wall --force; do
  on "$first" rm -f /var/tmp/begun
  PLAYBOOK=swap.upg start_upg run --limit "$first"
  await_run on "$first" test -e /var/tmp/begun
  # The reboot may end systemctl too.
  on "$first" systemctl reboot "$options" || true
  upg_exits 0
  says 'rebooted during the command'
  await 120 has_booted "$first"
done
has_rebooted "$first" 2
