# shellcheck shell=bash
# Starts, enters and stops the machines. Each is a systemd-nspawn container on an overlay, with its files in $WORK/NODE.

# power_on LAYERS NODE...: boots new machines, and writes $WORK/ssh_config.
power_on() {
  local node
  LAYERS=$1
  power_off
  rm -rf --one-file-system "$WORK"
  mkdir "$WORK"
  connect "${@:2}"
  ssh-keygen -q -t ed25519 -N '' -f "$WORK/id"
  printf '%s\n' 'User deploy' "IdentityFile $WORK/id" 'IdentitiesOnly yes' "UserKnownHostsFile $WORK/known_hosts" > "$WORK/ssh_config"
  for node in "${@:2}"; do
    personalize "$node"
    boot "$node"
  done
  for node in "${@:2}"; do await 120 has_booted "$node"; done
}

boot() {
  setsid --fork unshare --mount "$HERE/boot" "$WORK/$1" "$TAG-$1" "$LAYERS" "$DIR/$DATABASE/repository" \
    < /dev/null >> "$WORK/$1/console.log" 2>&1 9>&-
}

# Kills all its processes at once, and boots it again. This machine's page cache keeps what they hadn't synced.
lose_power() {
  await 60 kill_machine "$1"
  boot "$1"
}

personalize() {
  local etc=$WORK/$1/upper/etc node
  mkdir -p "$etc/ssh" "$WORK/$1"/{overlay,root}
  ssh-keygen -q -t ed25519 -N '' -f "$etc/ssh/ssh_host_ed25519_key"
  echo "$(address "$1") $(< "$etc/ssh/ssh_host_ed25519_key.pub")" >> "$WORK/known_hosts"
  install -m 644 "$WORK/id.pub" "$etc/ssh/authorized_keys"
  tr -d - < /proc/sys/kernel/random/uuid > "$etc/machine-id"
  echo "$1" > "$etc/hostname"
  { echo '127.0.0.1 localhost'; for node in "${NODES[@]}"; do echo "$(address "$node") $node"; done; } > "$etc/hosts"
}

# Their files are of no further use, so they don't shut down.
power_off() {
  local node
  for node in "${NODES[@]}"; do await 60 kill_machine "$node"; done
  disconnect
}

kill_machine() {
  local pid
  if pid=$(init_pid "$1"); then kill -s KILL "$pid"; fi
  ! boot_pid "$1"
}

# The process ID may be left from an earlier scenario, and now be another's.
boot_pid() {
  local pid
  [[ -s $WORK/$1/pid ]] && pid=$(< "$WORK/$1/pid") && grep -qsxzF "$WORK/$1" "/proc/$pid/cmdline" && echo "$pid"
}

init_pid() {
  local pid
  pid=$(boot_pid "$1") && pid=$(pgrep -P "$pid") && pgrep -x -P "$pid" systemd
}

has_booted() { [[ $(on "$1" systemctl is-system-running 2>&1) =~ ^(running|degraded) ]]; }

# on NODE COMMAND...: runs a command as root, without SSH.
on() {
  local pid
  pid=$(init_pid "$1") &&
    nsenter --target "$pid" --all env -i HOME=/root LANG=C.UTF-8 DEBIAN_FRONTEND=noninteractive PATH=/usr/sbin:/usr/bin "${@:2}"
}

# put NODE FILE [OPTION...]: writes standard input to a file. The options are those of install(1).
put() { cat | on "$1" install -D -m 644 "${@:3}" /dev/stdin "$2"; }

# override NODE UNIT LINE...: replaces the unit's drop-in.
override() {
  printf '%s\n' '[Service]' "${@:3}" | put "$1" "/etc/systemd/system/$2.service.d/test.conf"
  on "$1" systemctl daemon-reload
}

# each COMMAND [ARGUMENT...]: runs `COMMAND NODE ARGUMENT...` for all nodes at once.
each() {
  local node pid pids=()
  for node in "${NODES[@]}"; do "$1" "$node" "${@:2}" & pids+=($!); done
  for pid in "${pids[@]}"; do wait "$pid"; done
}
