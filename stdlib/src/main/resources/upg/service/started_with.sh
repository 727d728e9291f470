# Prints NAME=VALUE for each setting of the process $pid. Exits with 3 if it is gone.
cd "/proc/$pid" 2>/dev/null || exit 3
awk '/^Uid:/ { print "user=" $2 }' status
awk '/^Max open files/ { print "open_files=" ($5 + 0 > 0 && $5 < 100000 ? $5 : "100000 or more") }' limits
{
  tr '\n\0' ' \n' < cmdline
  echo --
  # Only root, or the process's own user outside a user namespace, can read its environment. The file's mode doesn't show that.
  if head -c 1 environ > /dev/null 2>&1; then tr '\n\0' ' \n' < environ | awk -F = '$1 != "" && $1 ~ ENVIRON["VARIABLES"] { print "-env:" $0 }'; fi
} | awk '
  BEGIN { hidden = "pass|pwd|secret|token|cookie|credential|(key|auth)(=|$)|://[^/]*@" }
  function emit(name, value) {
    if (tolower(name "=" value) ~ hidden) value = "(hidden)"
    sub(/^-env:/, "", name)
    print name "=" value
  }
  function mebibytes(size,  unit) { unit = index("kmgt", tolower(substr(size, length(size)))); return int(size * 1024 ^ (unit - 2)) "m" }
  flag != "" {
    at = index($0, "=")
    if (/^-/) emit(flag, "set")
    else if (flag !~ /^-(cp|classpath|-class-path)$/) emit(at && flag !~ hidden ? flag ":" substr($0, 1, at - 1) : flag, substr($0, at + 1))
    flag = ""
  }
  !/^-./ || $0 == "--" { next }
  /^-X(mx|ms|mn|ss)[0-9]/ { emit(substr($0, 1, 4), /^-Xss/ ? substr($0, 5) : mebibytes(substr($0, 5))); next }
  /^-XX:[+-]/ { emit("-XX:" substr($0, 6), /^-XX:\+/ ? "on" : "off"); next }
  { at = index($0, "="); name = at ? substr($0, 1, at - 1) : $0; value = at ? substr($0, at + 1) : "set" }
  # An agent keeps its name when its jar moves or is upgraded.
  /^-(javaagent|agentpath):/ { sub(/:.*\//, ":", name); sub(/[-_][0-9][0-9.]*[^.]*\.jar$/, ".jar", name) }
  at || /^-(D|X|javaagent|agent|server$|ea$|da(:|$))/ { emit(name, value); next }
  { flag = name }
' || exit
# Every process is in some unit's control group, if only that of sshd or cron. It belongs to the unit if it is the main process or its child.
unit=$("$finds_unit" && sed -n 's,.*/system\.slice/\(.*/\)*\([^/]*\.service\)$,\2,p' cgroup 2>/dev/null | tail -n 1)
case $unit in ''|ssh.service|sshd.service|cron.service|crond.service) exit 0 ;; esac
main=$(systemctl show --property MainPID -- "$unit" 2>/dev/null)
case $main in "MainPID=$pid"|"MainPID=$(awk '/^PPid:/ { print $2 }' status)") echo "unit=$unit" ;; esac
