set -eu; eval "$FUNCTIONS"
require_new
if runs "$from_data"; then die "PostgreSQL is still running"; fi
if [ -e "$to_data" ]; then exit; fi
remove "$WORK/clone"
# shellcheck disable=SC2086 # several patterns
remove_outside "$from_data" $patterns
touch "$WORK/cloning"
# An earlier attempt may have left the slot.
if login replication "$to_bin/psql" -Xqw -h "$source_host" -p "$source_port" -d replication=true -c "DROP_REPLICATION_SLOT $name" 2> /dev/null; then
  echo "dropped the slot $name"
fi
login replication "$to_bin/pg_basebackup" -w -h "$source_host" -p "$source_port" -D "$WORK/clone" "$@" --wal-method stream --checkpoint fast \
  --create-slot --slot "$name" --label "$name"
for place in $TABLESPACES; do
  for link in "$WORK"/clone/pg_tblspc/*; do
    if [ "$(readlink "$link")" != "$place/upg-clone" ]; then continue; fi
    mv "$place"/upg-clone/* "$place/"
    rmdir "$place/upg-clone"
    ln -sfT "$place" "$link"
  done
done
touch "$WORK/clone/standby.signal"
# shellcheck disable=SC2086 # several paths
sync "$WORK/clone" "$WORK/clone/pg_tblspc" $TABLESPACES
mv -T "$WORK/clone" "$to_data"
