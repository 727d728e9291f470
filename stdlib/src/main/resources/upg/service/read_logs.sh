# The arguments are logs, or directories of logs. `filter` gets the lines of each.
from() { $sudo tail -c "+$(($2 + 1))" -- "$1"; }
sum() { from "$1" $(($2 > 512 ? $2 - 512 : 0)) 2>/dev/null | head -c $(($2 > 512 ? 512 : $2)) | cksum | tr ' ' -; }
state() { $sudo stat -L -c '%i %s %y' -- "$1" 2>/dev/null | awk '{ print $1, $2, $3 "-" $4 }'; }
added() {
  # shellcheck disable=SC2046 # several fields
  set -- "$1" $(state "$1")
  if [ $# != 4 ]; then from "$1" 0; return; fi
  # shellcheck disable=SC2046 # several fields
  set -- "$@" $(printf '%s\n' "$since" | awk -v inode="$2" '$1 "" == inode { print $2, $3, $4; exit }')
  if [ $# = 7 ] && [ "$3 $4" = "$5 $6" ]; then return; fi
  if [ $# = 7 ] && [ "$3" -gt "$5" ] && [ "$(sum "$1" "$5")" = "$7" ]; then from "$1" "$5"; else from "$1" 0; fi
}
# What was written to a file before it was renamed.
rotated() {
  printf '%s\n' "$since" | while read -r inode size _ before name; do
    if [ "$name" != "$1" ] || [ "$inode" = "$(state "$1" | cut -d ' ' -f 1)" ]; then continue; fi
    old=$(find "$(dirname -- "$1")/" -maxdepth 1 -type f -inum "$inode" 2>/dev/null | sed -n 1p)
    if [ -n "$old" ] && [ "$(sum "$old" "$size")" = "$before" ]; then from "$old" "$size"; fi
  done
}
visit() {
  sudo=''
  if [ -e "$1" ] || [ ! -x "$(dirname -- "$1")" ]; then
    if [ ! -r "$1" ] && sudo -n -l tail > /dev/null 2>&1; then sudo="sudo -n"; fi
  fi
  if [ "$since" = mark ]; then
    state "$1" | while read -r inode size time; do printf '%s\n' "$inode $size $time $(sum "$1" "$size") $1"; done
  else
    printf '\n==> %s\n' "$1"
    if [ -z "$since" ]; then $sudo tail -n 200 -- "$1"; else rotated "$1"; added "$1"; fi 2>&1 | filter
  fi
}
case $since in mark) newest=20; date '+@%s.%N' ;; '') newest=1 ;; *) newest=3 ;; esac
for log; do
  if [ ! -d "$log" ]; then visit "$log"; continue; fi
  # shellcheck disable=SC2012 # it sorts by time, also in BusyBox
  ls -tp -- "$log/" | sed -E '/\/$|\.(gz|zip)$|(^|[-_.])gc[-_.]/d' | sed -n "1,$newest p" | while IFS= read -r name; do visit "$log/$name"; done
done
