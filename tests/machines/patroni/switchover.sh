# shellcheck shell=bash
# The plan finds what Patroni's switchover lacks. One that fails anyway ends the run within a minute or so, and can be resumed.

printf '%s\n' '[patroni]' "$(hosts)" > inventory.ini
echo 'password: api-secret' > values.yml
primary=$(leader)
first=$(followers | sed -n 1p)
second=$(followers | sed -n 2p)

reconfigure "$first" '1i watchdog: {mode: required, device: /var/tmp/no-watchdog}'
reconfigure "$second" '/connect_address/s/:8008/:8009/'
await 30 shows "$first" patroni watchdog_failed
await 30 shows "$primary" cluster :8009
JOB=restart refuses "$first: can't be promoted, because its required watchdog doesn't work"
says "$second: can't be promoted, because $primary can't query it at https://[0-9.]+:8009/patroni"
reconfigure "$first" 1d
reconfigure "$second" s/:8009/:8008/

# Nothing shows beforehand that this script will fail.
for node in "$first" "$second"; do reconfigure "$node" '/^postgresql:/a\  pre_promote: /bin/false'; done
await 30 eval "! shows $first patroni watchdog_failed && ! shows $primary cluster :8009"
began=$SECONDS
JOB=restart upg 3 run --limit "$primary"
says "the switchover from $primary to m. failed"
((SECONDS - began < 120)) || fail "the run took $((SECONDS - began)) s"

# The advice ends the pause of writes.
if is_on_screen "patronictl .*failover 15-main --candidate $primary"; then
  await 30 on m1 patronictl -c /etc/patroni/config.yml failover 15-main --candidate "$primary" --force
fi
await 30 leads "$primary"
for node in "$first" "$second"; do reconfigure "$node" /pre_promote/d; done
await 120 is_healthy
upg 0 resume
[[ $(leader) != "$primary" ]] || fail "$primary is still the primary"
