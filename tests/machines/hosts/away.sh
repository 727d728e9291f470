# shellcheck shell=bash
# Prints how long a host's servers are away under a bare script, and under upg. A unit delays each boot, as firmware does.

# away NODE: waits until PostgreSQL has stopped and both servers are back, and prints the seconds between.
away() {
  local stopped
  while ss -N "$TAG-$1" -Hltn 'sport = 5432' | grep . > /dev/null; do sleep 0.1; done
  stopped=$EPOCHREALTIME
  until boots "$1" 1 && both_run "$1" > /dev/null 2>&1; do sleep 0.2; done
  awk "BEGIN { printf \"%.1f\", $EPOCHREALTIME - $stopped }"
}

read -r -d '' first second < <(followers) || true
offer_new_kernel
for node in "$first" "$second"; do
  printf '%s\n' '[Unit]' DefaultDependencies=no Before=sysinit.target '[Service]' Type=oneshot 'ExecStart=/bin/sleep 40' '[Install]' \
    WantedBy=sysinit.target | put "$node" /etc/systemd/system/firmware.service
  on "$node" systemctl -q enable firmware
done

on "$first" sh -c 'apt-get -qq update && apt-get -qq --download-only install libssl3 etcd-server test-kernel'
away "$first" > by-script &
timer=$!
on "$first" sh -c 'systemctl stop patroni && systemctl stop etcd && SYSTEMD_OFFLINE=1 apt-get -qq install libssl3 etcd-server test-kernel' > /dev/null
on "$first" systemctl --no-block reboot
wait "$timer"
await 120 is_healthy

away "$second" > by-upg &
timer=$!
upg 0 run --limit "$second"
wait "$timer"
echo "RESULT away: $(< by-script) s under the script, $(< by-upg) s under upg"
