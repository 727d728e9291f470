# shellcheck disable=SC3013 # dash, bash and BusyBox have -ef
is_own() { [ "$NEW_DATA.upg-major" -ef "$WORK" ]; }
existing() { for taken; do if [ -e "$taken" ] || [ -L "$taken" ]; then echo "$taken"; fi; done; }
unclaimed() {
  # shellcheck disable=SC2086 # several patterns
  if ! is_own || [ ! -e "$WORK/record" ]; then existing "$NEW_DATA" "$NEW_CONF" $NEW_OUTSIDE; fi
  if is_own; then return; fi
  existing "$NEW_DATA.upg-major"
  if [ -L "$WORK" ] || [ -n "$(ls -A "$WORK" 2> /dev/null)" ]; then echo "$WORK"; fi
}
remove() { for doomed; do case $doomed in /?*) rm -rf --one-file-system "$doomed" ;; *) die "'$doomed' is not a path" ;; esac; done; }
remove_outside() {
  spared=$1/pg_wal
  shift
  for outside; do [ "$outside" -ef "$spared" ] || remove "$outside"; done
}
require_tablespaces() {
  found=$(find "$OLD_DATA/pg_tblspc" -mindepth 1 -maxdepth 1 -printf '%l\n' | sort | paste -s -d ' ')
  [ "$found" = "$TABLESPACES" ] || die "the tablespaces have changed since the preflight: run upg rollback"
}
require_readable() {
  for needed; do
    if [ -e "$needed" ]; then [ -r "$needed" ] || die "the user $(id -un) can't read $needed"; else prove_absent "$needed" || exit 1; fi
  done
}
require_new() { is_own || die "$NEW_DATA was not created by this upgrade"; }
require_old() {
  file=$OLD_DATA/global/pg_control
  if is_disabled; then file=$file.old; fi
  # shellcheck disable=SC2015 # either test may fail
  [ -f "$file" ] && [ "$(od -An -tu8 -N8 "$file" | tr -d ' ')" = "$SYSTEM_ID" ] || die "$OLD_DATA is not the cluster that was upgraded"
}
