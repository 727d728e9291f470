# Prints the $properties of the unit $wanted, the units in $record, and its processes if it has no main one.
unit=$(systemctl show --property "$properties" -- "$wanted") || "$may_fail" || exit 1
case $unit in *LoadState=not-found*)
  own=$(XDG_RUNTIME_DIR="/run/user/$(id -u)" systemctl --user show --property "$properties" -- "$wanted" 2>/dev/null) ||
    [ ! -e "/run/user/$(id -u)/systemd/private" ] || "$may_fail" || { echo "the user's systemd doesn't respond" >&2; exit 1; }
  case $own in *LoadState=loaded*) unit=$own; echo Manager=user ;; esac
esac
printf '%s\n' "$unit"
if [ -e "$record" ]; then sed 's/^/Recorded=/' "$record" || "$may_fail" || exit 1; fi
case $unit in *Type=forking*|*Type=oneshot*) ;; *) exit 0 ;; esac
case $unit in *MainPID=0*) ;; *) exit 0 ;; esac
group=$(printf '%s\n' "$unit" | sed -n 's/^ControlGroup=//p')
for root in /sys/fs/cgroup/systemd /sys/fs/cgroup/unified /sys/fs/cgroup; do
  if [ -z "$group" ] || [ ! -d "$root$group" ]; then continue; fi
  members=$(find "$root$group" -name cgroup.procs -exec cat {} + 2>/dev/null)
  for pid in $members; do
    tr '\0' ' ' < "/proc/$pid/cmdline" | grep -Eq -- "$regex" || continue
    if read -r name < "/proc/$pid/comm"; then echo "Process=$pid $(sed -n 's/^PPid:[^0-9]*//p' "/proc/$pid/status") $name"; fi
  done 2>/dev/null
  break
done
