# Runs the command in the arguments, with $program in place of its first word, and with the libraries below $root.
shift
property() { manager show --property "$1" -- "$unit" | sed 's/^[^=]*=//'; }
variables() {
  if [ -z "$unit" ]; then tr '\0' '\n' < "/proc/$pid/environ" | grep -aE '^(PATH|LD_LIBRARY_PATH|[A-Z_]*JAVA_HOME)='; return; fi
  property Environment | grep -oE '"([^"\\]|\\.)*"|[^ ]+' | sed -E 's/^"(.*)"$/\1/; s/\\(.)/\1/g'
  for file in $(property EnvironmentFiles | sed 's/ (ignore_errors=.*//'); do
    tr -d '\r' < "$file" | sed -E "s/^ +//; s/^([^=]*)=[\"'](.*)[\"'] *\$/\1=\2/"
    echo
  done
}
eval "$(variables 2>/dev/null | sed -En "s/'/'\\\\''/g; s/^([A-Z_][A-Z0-9_]*)=(.*)/export \1='\2'/p")"
libraries=$(printenv LD_LIBRARY_PATH) loader=''
if [ -z "$root" ]; then
  :
elif "$is_archive"; then
  libraries=$(echo "$libraries" | tr : '\n' | ROOT=$root awk '
    index($0 "/", ENVIRON["PWD"] "/") == 1 { print ENVIRON["ROOT"] substr($0, length(ENVIRON["PWD"]) + 1) } 1' | tr '\n' :)
else
  for directory in "$root"/lib64 "$root"/usr/lib64 "$root"/usr/lib "$root"/lib/*-linux-* "$root"/usr/lib/*-linux-* \
      $(echo "$libraries" | tr : '\n' | sed -n "s,^/,$root/,p"); do
    if [ -d "$directory" ]; then libraries=$directory:$libraries; fi
    for file in "$directory"/ld-linux*; do if [ -f "$file" ]; then loader=$file; fi; done
  done
fi
libraries=$(echo "$libraries" | sed 's/:*$//')
if [ -n "$unit" ]; then cd "$(property WorkingDirectory | sed 's/^!//' | grep .)" 2>/dev/null || cd / || exit 2; fi
# A new C library works only with its own loader, which runs no scripts.
attempt() {
  if [ -z "$loader" ]; then
    LD_LIBRARY_PATH=$libraries "$program" "$@"
  elif [ "$(head -c 2 -- "$program")" = '#!' ]; then
    "$program" "$@"
  else
    "$loader" --library-path "$libraries" "$program" "$@"
  fi < /dev/null
}
if "$quiet"; then output=$(attempt "$@" 2>&1); else output=$(attempt "$@"); fi
status=$?
if [ $status != 0 ] || ! "$quiet"; then printf '%s\n' "$output"; fi
if [ $status = 0 ]; then exit 0; fi
if [ $status = 132 ]; then echo 'error: illegal instruction; the CPU may lack a feature that it needs' >&2; fi
printf '\nexit status %s\n' $status >&2
case $status:$(findmnt -n -o OPTIONS -T "$program" 2>/dev/null) in 12[67]:*noexec*) exit 2 ;; esac
exit 1
