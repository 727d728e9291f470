# shellcheck shell=bash
# The scenarios of `hosts/patch`, for two clusters on the same hosts. UNITS, PORTS and NAMES describe their servers, in the order of the stops.

export JOB=patch PLAYBOOKS=hosts

# Keeps printing how many servers of each cluster are listening, except during a scenario's own second fault.
count_servers() {
  local node port
  while sleep 0.5; do
    if [[ -e second-fault ]]; then continue; fi
    for port in "${PORTS[@]}"; do
      for node in "${NODES[@]}"; do ss -N "$TAG-$node" -Hltn "sport = $port" | sed -n 1p; done | wc -l
    done
  done
}

# offer_kernel NODE VERSION: a package that asks for a reboot, in a security archive on the node. The first version is installed.
offer_kernel() {
  local tree=$WORK/kernel-$1 suite=dists/bookworm-security index
  index=$suite/main/binary-$(dpkg --print-architecture)
  mkdir -p "$tree"/{package/DEBIAN,"archive/$index"}
  printf '%s\n' 'Package: test-kernel' "Version: $2" 'Architecture: all' "Maintainer: upg's tests" 'Description: asks for a reboot' \
    > "$tree/package/DEBIAN/control"
  # shellcheck disable=SC2016 # the package's script expands it
  printf '%s\n' '#!/bin/sh' '[ -z "$2" ] || { touch /run/installing; sleep 2; touch /run/reboot-required; }' |
    install /dev/stdin "$tree/package/DEBIAN/postinst"
  dpkg-deb -Znone --build "$tree/package" "$tree/archive/kernel.deb" > /dev/null
  (cd "$tree/archive" && apt-ftparchive packages . > "$index/Packages" && apt-ftparchive release "$suite" > ../Release && mv ../Release "$suite")
  tar -C "$tree" -c archive | on "$1" tar -C /srv -x
  put "$1" /etc/apt/sources.list.d/security.list <<< 'deb [trusted=yes] copy:/srv/archive bookworm-security main'
  (($2 > 1)) || on "$1" dpkg --install /srv/archive/kernel.deb > /dev/null
}

offer_new_kernel() {
  each offer_kernel 1
  each offer_kernel 2
}

both_run() { server_pid "$1" "${PORTS[0]}" && server_pid "$1" "${PORTS[1]}"; }
neither_runs() { ! server_pid "$1" "${PORTS[0]}" && ! server_pid "$1" "${PORTS[1]}"; }
all_processes() { PORT=${PORTS[0]} processes "$@" && PORT=${PORTS[1]} processes "$@"; }
boots() { (($(wc -l < "$WORK/$1/boots") > $2)); }

# Prints the host whose turn has begun last.
current_host() { grep -oE '▸ m[0-9] +[0-9] of' screen | tail -n 1 | grep -oE 'm[0-9]'; }

kill_upg() {
  kill -s KILL "$UPG_PID"
  upg_exits 137
}

patches_undisturbed() {
  local version last node
  version=$(installed m1 "$KEPT")
  last=$(leader)
  offer_new_kernel
  JOB=check upg 0 run
  says "m1 ${NAMES[0]} .* healthy [0-9]+ not now"
  says "left out m1, m2, m3: .*$KEPT"
  JOB=check upg 0 run --format json
  says '"database":"'"${NAMES[1]}"'","node":"m2",[^}]*"healthy":true'

  upg 0 run --set updates=security --set reboot=never --limit m1
  says 'm1: 1 package, no reboot, restarted nothing'
  says 'needs reboot m1'
  expect "$REVISED on m1" "$(installed m1 "$REVISED")" "$(installed m2 "$REVISED")"

  upg 0 plan
  says "turn host server .* 3 ${last:-m3} "
  says 'There is no rollback'
  upg 0 run
  never_says 'm[0-9] done [[:alnum:]]+ was '
  each has_rebooted 1
  for node in "${NODES[@]}"; do
    expect "$KEPT on $node" "$(installed "$node" "$KEPT")" "$version"
    expect "$REVISED on $node" "$(installed "$node" "$REVISED")" "$(offered "$REVISED")"
  done
  upg 0 run
  says 'up to date: m'
  each has_rebooted 1
}

refuses_unsafe_hosts() {
  local unit before
  for unit in "${UNITS[@]}"; do
    on m3 systemctl stop "$unit"
    before=$(all_processes m1 m2)
    JOB=check upg 3 run
    says 'NO RESPONSE'
    upg 3 run
    expect "the other servers" "$(all_processes m1 m2)" "$before"
    upg 0 abort
    on m3 systemctl start "$unit"
    await 120 is_healthy
  done
  with_inventory "s/^\[${NAMES[1],,}\]/[other]/" refuses "m1.* has a server of .*${NAMES[1]}.*\[unlisted-server\]"
  printf '%s\n' '[Service]' 'ExecStart=/bin/sleep infinity' '[Install]' WantedBy=multi-user.target | put m2 /etc/systemd/system/reports.service
  on m2 systemctl start reports
  refuses "m2: runs reports, which wouldn't start after a reboot"
  refuses 'no security archive' --set updates=security
  each has_rebooted 0

  # The service doesn't survive the reboot, although it is enabled.
  on m2 systemctl -q enable reports
  put m2 /etc/systemd/system/reports.service.d/test.conf <<< $'[Unit]\nConditionPathExists=/run/reports'
  upg 3 run --limit m2 --set heal_timeout=90s
  says 'm2 ran reports before its turn'
  upg 0 resume --set ignore_services=reports --accept-changes
  has_rebooted m2 1

  # A package is partly installed, and the host has no update left.
  offer_kernel m2 1
  on m2 dpkg --unpack /srv/archive/kernel.deb > /dev/null
  JOB=check upg 0 run
  says 'warning: m2: the installation of test-kernel is unfinished'
  refuses 'm2: the installation of test-kernel is unfinished' --limit m2 --set reboot=always
  has_rebooted m2 1
}

# upg is killed in each phase of a turn. Somebody starts the servers before one resume.
resumes_each_phase() {
  local node unit
  offer_new_kernel
  start_upg run
  await_run is_on_screen "▸ m[0-9] stop ${NAMES[0]}"
  node=$(current_host)
  kill_upg
  start_upg resume
  await_run on "$node" test -e /run/installing
  kill_upg
  for unit in "${UNITS[1]}" "${UNITS[0]}"; do on "$node" systemctl start "$unit"; done
  await 120 is_healthy
  start_upg resume
  await_run neither_runs "$node"
  await_run boots "$node" 1
  kill_upg
  await 120 has_booted "$node"
  start_upg resume
  await_run is_on_screen "▸ $node check ${NAMES[0]}"
  kill_upg
  start_upg resume
  await_run is_on_screen '▸ m[0-9] (hand over|start) '
  kill_upg
  upg 0 resume
  each has_rebooted 1
}

# After each failure, the stopped servers run again, or the screen names them.
recovers_from_failures() {
  local node other
  node=$(followers | sed -n 1p)
  other=$(followers | sed -n 2p)
  offer_new_kernel

  start_upg run --limit "$node"
  await_run neither_runs "$node"
  kill_upg
  upg 0 abort
  both_run "$node"
  await 120 is_healthy

  # Another host's server hangs during the installation, so the host must return at once.
  offer_kernel "$node" 3
  on "$node" rm -f /run/installing
  start_upg run --limit "$node" --set heal_timeout=90s
  await_run on "$node" test -e /run/installing
  touch second-fault
  on "$other" kill -s STOP "$(server_pid "$other" "${PORTS[1]}")"
  await_run grep -q 'was not rebooted' screen
  on "$other" kill -s CONT "$(server_pid "$other" "${PORTS[1]}")"
  upg_exits 3
  has_rebooted "$node" 0
  both_run "$node"
  await 180 is_healthy
  rm second-fault

  start_upg resume
  await_run neither_runs "$node"
  break_start "$node"
  upg_exits 3
  says "${NAMES[0]}.* on $node (exited|didn't start)"
  says "nodes $node: [^(]* down, [[:alnum:]]+ responding but not verified"
  repair_start "$node"
  on "$node" systemctl stop "${UNITS[0]}"
  upg 0 resume
  has_rebooted "$node" 1
}

# A host doesn't come back. Once it has, the window closes before the last one.
waits_for_host_and_window() {
  local node
  offer_new_kernel
  start_upg run --set reboot_timeout=45s
  await_run is_on_screen "▸ m[0-9] reboot"
  node=$(current_host)
  await_run on "$node" systemctl -q is-active upg-reboot.timer
  await 60 kill_machine "$node"
  upg_exits 3
  says "$node: .*may be down"
  expect "the hosts that have had a turn" "$(current_host)" "$node"

  boot "$node"
  await 120 has_booted "$node"
  upg 3 resume --window "$(date -u -d '-1 hour' +%H:%M)-$(date -u -d '+1 minute' +%H:%M) UTC"
  both_run "$node"
  await 60 is_healthy
  upg 0 resume --window "$(date -u -d '-1 hour' +%H:%M)-$(date -u -d '+2 hours' +%H:%M) UTC"
  each has_rebooted 1
}
