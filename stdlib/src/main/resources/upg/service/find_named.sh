# Prints `ID PARENT ID/START/BOOT` for each process of the server. The arguments are the ID/START/BOOT of those found earlier.
refuse() { echo "can't tell whether $what is running: $1" >&2; exit 1; }
boot=$(cat /proc/sys/kernel/random/boot_id) || exit 1
# Prints the parent and the start time, unless the process has exited.
state() { sed 's/^.*) //' "/proc/$1/stat" 2>/dev/null | awk '$1 !~ /^[ZX]$/ { print $2, $20 }'; }
show() { state "$1" | while read -r parent start; do echo "$1 $parent $1/$start/$boot"; done; }
certain=$(
  for known; do show "$(echo "$known" | cut -d / -f 1)" | grep -F " $known"; done
  for pid in $candidates; do
    if tr '\0' '\n' 2>/dev/null < "/proc/$pid/environ" | grep -xF -- "$mark" > /dev/null; then show "$pid"; fi
  done
)
if [ -n "$certain" ]; then echo "$certain"; fi
if [ -z "$file" ]; then
  :
elif [ -f "$file" ] && written=$(stat -L -c %Y -- "$file" 2>/dev/null) && pid=$(awk 'NR == 1 { print $1 }' 2>/dev/null < "$file"); then
  case $pid in *[!0-9]*|0*) refuse "$file doesn't start with a process ID" ;; esac
  if [ -n "$pid" ] && [ ! -e "/proc/$pid" ]; then
    case $(kill -0 "$pid" 2>&1) in *permitted*) refuse "process $pid of $file is hidden from this user" ;; esac
  fi
  for candidate in $candidates; do
    start=$(state "$candidate" | cut -d ' ' -f 2)
    if [ "$candidate" != "$pid" ] || [ -z "$start" ] || echo "$certain" | grep "^$pid " > /dev/null; then continue; fi
    # It is another server with the ID of a stale file, or else the clock was set forward.
    [ $(($(date +%s) - written)) -le $((($(awk '{ print $22 }' /proc/self/stat) - start) / $(getconf CLK_TCK 2>/dev/null || echo 100) + 3)) ] ||
      refuse "process $pid has started after $file was written. Touch the file if that is $what, or else delete it"
    show "$pid"
  done
else
  above=$file
  while [ ! -e "$above" ]; do above=$(dirname -- "$above"); done
  # It may have been created meanwhile.
  if [ "$above" = "$file" ]; then [ -f "$file" ] && [ -r "$file" ]; else [ -x "$above" ]; fi || refuse "can't read $file"
fi
if [ "$port" = 0 ]; then exit 0; fi
sockets() {
  { cat /proc/net/tcp && { [ ! -e /proc/net/tcp6 ] || cat /proc/net/tcp6; }; } |
    awk -v port="$(printf ':%04X$' "$port")" '$4 == "0A" && $2 ~ port { print "socket:[" $10 "]" } END { exit !NR }'
}
# shellcheck disable=SC2010 # one process reads all links
listens() { { ls -ln "$@" 2>/dev/null; true; } | grep -F -- "$listening" > /dev/null; }
listening=$(sockets) || refuse "can't read /proc/net/tcp"
if [ -z "$listening" ]; then exit 0; fi
owners=$(for pid in $candidates; do if listens "/proc/$pid/fd/"; then show "$pid"; fi; done)
if [ -n "$owners" ]; then echo "$owners"; exit 0; fi
listens /proc/[0-9]*/fd/ || [ "$(sockets)" != "$listening" ] ||
  refuse "this user can't inspect the process that listens on port $port. Connect as the user it runs as"
