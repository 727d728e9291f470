# Waits until stdin closes, which happens however upg exits. Then kills the cluster's processes and removes its directory.
# $1: the directory. $2: the command prefix that its servers may run under.
trap '' HUP INT TERM
work=$1
cd / || exit
cat > /dev/null

# Arguments: a command prefix. In a container, even root may be unable to inspect another user's processes.
members() {
  if [ ! -d /proc/self ]; then
    ps axeww -o pid= -o command= | work=$work awk 'index($0 " ", "UPG_PRACTICE=" ENVIRON["work"] " ") { print $1 }'
    return
  fi
  "$@" grep -lsF "UPG_PRACTICE=$work" /proc/[0-9]*/environ | cut -d/ -f3
  # Redis and PostgreSQL overwrite their environment with the process title, so the working directory counts too.
  # A process with a terminal is a person looking around, and is left alone.
  for pid in $("$@" ls -ld /proc/[0-9]*/cwd | grep -F "$work/hosts/" | sed 's|.* /proc/\([0-9]*\)/cwd .*|\1|'); do
    [ "$(sed 's/.*) //' "/proc/$pid/stat" | cut -d' ' -f5)" != 0 ] || echo "$pid"
  done
}

# Several passes, because a supervisor may start a server just before it is killed.
for _ in 1 2 3 4 5 6 7 8 9 10; do
  pids=$(members; [ -z "$2" ] || members $2)
  [ -n "$pids" ] || break
  kill -KILL $pids
  sleep 0.1
done
rm -rf "$work" || { chmod -R u+rwX "$work"; rm -rf "$work"; }
