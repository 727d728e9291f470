setting() { "$bin/postgres" -C "$1" -D "$data" -c "config_file=$conf/postgresql.conf"; }
show() {
  if [ ! -f "$1" ] || [ ! -r "$1" ]; then return; fi
  errors=$(tail -n 300 "$1" | grep -aE 'FATAL|PANIC|ERROR|DETAIL' | grep -av -e 'database system is' -e 'administrator command' | tail -n 3)
  if [ -n "$errors" ]; then printf '(from %s)\n%s\n' "$(readlink -f "$1")" "$errors"; fi
}
if [ -d "$data" ]; then cd "$data" || exit; fi
if ! collector=$(setting logging_collector 2>&1); then
  echo "$collector" | tail -n 3
elif [ "$(echo "$collector" | tail -n 1)" = on ]; then
  directory=$(setting log_directory 2> /dev/null)
  pattern=$(setting log_filename 2> /dev/null | sed 's/%./*/g')
  show "$(find "$directory" -maxdepth 1 -type f -name "$pattern" -printf '%T@ %p\n' 2> /dev/null | sort -n | sed -n '$s/^[^ ]* //p')"
fi
show "/proc/$patroni/fd/2"
