# shellcheck shell=bash
# Reads the machines' real state, without upg. A server is the process that listens on $PORT.

fail() {
  echo "failed: $*" >&2
  exit 1
}

# expect WHAT ACTUAL EXPECTED
expect() { [[ $2 == "$3" ]] || fail "$1: expected '$3', found '$2'"; }

# await SECONDS COMMAND...
await() {
  local end=$((SECONDS + $1))
  until "${@:2}" > "$DIR/await.log" 2>&1; do
    ((SECONDS < end)) || fail "timed out waiting for ${*:2}: $(< "$DIR/await.log")"
    sleep 0.3
  done
}

# server_pid NODE [PORT]
server_pid() { on "$1" ss -Hltnp "sport = ${2:-$PORT}" | sed -n '1s/.*pid=\([0-9]*\).*/\1/p' | grep .; }

# processes [NODE...]: prints each server's process ID and start time.
processes() {
  local node
  (($#)) || set -- "${NODES[@]}"
  for node; do on "$node" cut -d ' ' -f 1,22 "/proc/$(server_pid "$node")/stat"; done
}

# runs_replaced_files NODE [PORT]: under a unit's ExecPaths, a replaced program has no name left.
runs_replaced_files() {
  local pid
  pid=$(server_pid "$@") || fail "no server is listening on $*"
  on "$1" sh -c "cat /proc/$pid/maps; ls -l /proc/$pid/fd" | grep -E ' /(usr/.*)? \(deleted\)$' > /dev/null
}

# is_upgraded NODE PACKAGE [PORT]: the package is the newest, and the server runs its files.
is_upgraded() {
  expect "$2 on $1" "$(installed "$1" "$2")" "$(offered "$2")"
  ! runs_replaced_files "$1" "${3:-$PORT}" || fail "the server on $1 runs replaced files"
}

# has_started NODE UNIT TIMES: the first start counts too.
has_started() { expect "starts of $2 on $1" "$(on "$1" journalctl -q -o cat "UNIT=$2.service" JOB_TYPE=start JOB_RESULT=done | wc -l)" "$3"; }

# has_rebooted NODE TIMES
has_rebooted() { expect "reboots of $1" "$(($(wc -l < "$WORK/$1/boots") - 1))" "$2"; }

leader() {
  local node
  for node in "${NODES[@]}"; do if leads "$node"; then echo "$node"; fi; done
}

# Prints the other nodes, in the order in which the playbooks take them.
followers() { printf '%s\n' "${NODES[@]}" | grep -vx "$(leader)"; }

# Keeps printing how many servers are listening.
count_servers() {
  local node
  while sleep 0.3; do
    for node in "${NODES[@]}"; do ss -N "$TAG-$node" -Hltn "sport = $PORT" | sed -n 1p; done | wc -l
  done
}
