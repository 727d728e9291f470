set -eu; eval "$FUNCTIONS"
connect "$NEW_DATA"
query() { sql "$NEW_BIN" "$1"; }
unarchived() { echo "unarchived $*"; exit; }
mode=$(query 'SHOW archive_mode')
if [ "$mode" = off ]; then exit; fi
methods=$(query "SELECT count(*) FROM pg_settings WHERE name IN ('archive_command', 'archive_library') AND setting <> ''")
[ "$methods" != 0 ] || unarchived 'archive_command is empty'
failures=$(query 'SELECT failed_count FROM pg_stat_archiver')
# Without a new record, the switch would do nothing.
segment=$(query "SELECT pg_walfile_name(pg_create_restore_point('upg'))")
query 'SELECT pg_switch_wal()' > /dev/null
deadline=$(($(date +%s) + 600))
until [ "$(query "SELECT last_archived_wal COLLATE \"C\" >= '$segment' FROM pg_stat_archiver")" = t ]; do
  # The archiver tries three times, and then pauses for a minute.
  failed=$(query "SELECT last_failed_wal FROM pg_stat_archiver WHERE failed_count >= $failures + 3")
  [ -z "$failed" ] || unarchived "it fails at $failed"
  [ "$(date +%s)" -lt "$deadline" ] || unarchived "$segment is still waiting after 10 minutes"
  sleep 0.5
done
