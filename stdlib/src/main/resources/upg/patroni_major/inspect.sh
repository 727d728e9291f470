set -eu; eval "$FUNCTIONS"
parent() { directory=$(dirname "$1"); while [ ! -e "$directory" ]; do directory=$(dirname "$directory"); done; echo "$directory"; }
[ -O "$OLD_DATA" ] || { echo "owner $(stat -L -c %U "$OLD_DATA")"; exit; }
echo "id $(od -An -tu8 -N8 "$OLD_DATA/global/pg_control" | tr -d ' ')"
for program in postgres initdb pg_ctl pg_controldata pg_resetwal pg_waldump pg_upgrade pg_dump pg_dumpall pg_restore pg_basebackup \
  psql vacuumdb; do
  [ -x "$NEW_BIN/$program" ] || echo "missing $NEW_BIN/$program"
done
for program in pg_ctl pg_controldata pg_resetwal pg_dump pg_dumpall pg_basebackup initdb psql; do
  [ -x "$OLD_BIN/$program" ] || echo "missing $OLD_BIN/$program"
done
echo "version $("$NEW_BIN/postgres" --version 2>&1 | tail -n 1)"
if [ -e "$WORK/record" ]; then echo "record"; fi
unclaimed | sed 's/^/exists /'
for directory in "$NEW_DATA" "$NEW_CONF" "$WORK" $old_wal $new_wal; do
  [ -w "$(parent "$directory")" ] || echo "unwritable $(parent "$directory")"
done
beside() { [ "$(stat -L -c %m "$(parent "$1")/.")" = "$(stat -L -c %m "$2/.")" ] || echo "apart $1 would not be on the mount of $2"; }
beside "$NEW_DATA" "$OLD_DATA"
beside "$WORK" "$OLD_DATA"
if [ -n "$old_wal" ]; then beside "$new_wal" "$old_wal"; fi
for directory in "$OLD_DATA" "$OLD_DATA/base"; do if [ -L "$directory" ]; then echo "linked $directory"; fi; done
for directory in "$OLD_DATA/base" "$OLD_DATA/pg_wal"; do
  [ -L "$directory" ] || [ "$(stat -c %m "$directory")" = "$(stat -c %m "$OLD_DATA")" ] || echo "linked $directory"
done
for directory in "$OLD_DATA/base" $OLD_OUTSIDE; do
  if [ ! -d "$directory" ]; then continue; fi
  used=$( (du -sk "$directory" 2> /dev/null || true) | cut -f 1)
  echo "space $(df -Pk "$directory" | awk 'NR == 2 { print $4 }') $used $(stat -c %m "$directory")"
done
