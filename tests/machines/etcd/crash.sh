# shellcheck shell=bash
# A machine reboots during the installation, once in order and once by force, and starts its server. upg finishes without asking.

first=$(followers | sed -n 1p)
put "$first" /var/tmp/swap <<< '[ -e /var/tmp/begun ] || { touch /var/tmp/begun; sleep 600; }'

for options in --no-wall --force; do
  on "$first" rm -f /var/tmp/begun
  JOB=restart start_upg run --limit "$first" --set 'command=sh /var/tmp/swap'
  await_run on "$first" test -e /var/tmp/begun
  # The reboot may end systemctl too.
  on "$first" systemctl reboot "$options" || true
  upg_exits 0
  says 'rebooted during the command'
  await 120 has_booted "$first"
done
has_rebooted "$first" 2
