# shellcheck shell=bash
# Runs upg as an operator would. Its output is in the file `screen`.

# start_upg COMMAND [OPTION...]: starts upg in the background as $UPG_PID, with the job $JOB or the file $PLAYBOOK.
# Parameters that every command needs, such as passwords, come from values.yml.
start_upg() {
  local options=(--ssh-config ssh_config)
  [[ $1 == resume || $1 == abort || $1 == rollback ]] || options+=("${PLAYBOOK:-$HERE/../../playbooks/${PLAYBOOKS:-$DATABASE}/${JOB:-upgrade}.upg}" -i inventory.ini)
  [[ ! -e values.yml ]] || options+=(--set-file values.yml)
  echo "\$ upg $*"
  : > screen
  env -u UPG_STORE -u UPG_NOTIFY "${UPG:-$HERE/../../upg}" "$1" "${options[@]}" "${@:2}" < /dev/null > screen 2>&1 &
  UPG_PID=$!
}

# upg_exits STATUS: waits for upg.
upg_exits() {
  local status=0
  timeout 20m tail -n +1 -f -s 0.2 --pid "$UPG_PID" screen || fail "upg hangs"
  wait "$UPG_PID" || status=$?
  expect "upg's exit status" "$status" "$1"
  if ((status != 0)) && ! is_on_screen 'has failed, and was rolled back'; then never_says Succeeded; fi
}

# await_run COMMAND...: waits until the command succeeds, while upg runs.
await_run() {
  until "$@" > "$DIR/await.log" 2>&1; do
    kill -0 "$UPG_PID" 2> /dev/null || { cat screen; fail "upg ended before $*"; }
    sleep 0.3
  done
}

# upg STATUS COMMAND [OPTION...]
upg() {
  start_upg "${@:2}"
  upg_exits "$1"
}

# These take extended regular expressions. upg wraps long messages.
is_on_screen() { tr -s '\n ' ' ' < screen | grep -E -- "$1" > /dev/null; }
says() { is_on_screen "$1" || fail "upg didn't say: $1"; }
never_says() { ! is_on_screen "$1" || fail "upg said: $1"; }

# refuses PATTERN OPTION...: the plan fails for this reason, and touches no server.
refuses() {
  local before
  before=$(processes)
  upg 1 plan "${@:2}"
  says "$1"
  expect "the servers' processes" "$(processes)" "$before"
}

# Asserts on the journals of all runs that each stop directly follows a last check. It uses the Java and the jars of ./upg.
has_last_checks() {
  local builds=$HERE/../../interpreter/target/run build java
  java=$("$HERE/../../upg" version --verbose | sed -n 's,^java [^/]*\(/.*\))$,\1/bin/java,p')
  read -r build _ < "$builds/current"
  "$java" -cp "$builds/$build/*" "$HERE/../src/test/java/dev/upg/tests/endtoend/LastCheckRule.java"
}

# with_inventory SED_SCRIPT COMMAND...
with_inventory() {
  inventory | sed "$1" > inventory.ini
  "${@:2}"
  inventory > inventory.ini
}

# Prints the inventory's line for each node.
hosts() {
  local node
  for node in "${NODES[@]}"; do echo "$node ansible_host=$(address "$node")"; done
}

# rolls_back PACKAGE PROGRAM [OPTION...]: the new package has a broken PROGRAM on the first, the middle or the last server, as the seed decides.
# The rollback on the screen returns the cluster to the old package.
rolls_back() {
  local old broken node
  old=$(installed m1 "$1")
  broken=$({ followers; leader; } | sed -n "$((SEED % 3 + 1))p")
  put "$broken" /usr/local/bin/break <<< "[ \"\$(dpkg-query --show --showformat '\${Version}' $1)\" = $old ] || install /bin/false $2"
  put "$broken" /etc/apt/apt.conf.d/99break <<< 'DPkg::Post-Invoke { "sh /usr/local/bin/break"; };'
  upg 3 run --set version=newest --yes "${@:3}"
  says "rollback upg rollback returns $broken"
  if declare -F while_down > /dev/null; then while_down "$broken" "$old"; fi
  upg 0 rollback --yes
  says 'running now .* health check passes'
  never_says 'not responding health'
  for node in "${NODES[@]}"; do expect "$1 on $node" "$(installed "$node" "$1")" "$old"; done
}
