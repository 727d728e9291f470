set -eu; eval "$FUNCTIONS"
run_pg_upgrade() { upgrade "$OLD_DATA" "$OLD_CONF/postgresql.conf" "$NEW_DATA" "$NEW_CONF/postgresql.conf" --jobs "$jobs"; }
# From PostgreSQL 17, pg_upgrade refuses a logical slot with unread changes, which it can only find after the shutdown. It hasn't touched the
# new cluster then.
set_unread_slots_aside() {
  unread=$(find "$NEW_DATA" -maxdepth 3 -name invalid_logical_slots.txt -exec sed -n 's/^The slot "\([a-z0-9_]*\)" has not consumed.*/\1/p' {} +)
  [ -n "$unread" ] && mkdir -p slots || return
  for slot in $unread; do mv -T "$OLD_DATA/pg_replslot/$slot" "slots/$slot" || return; done
}
require_new
[ -s "$WORK/checkpoint" ] || die "the cluster was not stopped for the upgrade"
cd "$WORK"
if [ -s upgraded ] && is_disabled && [ -e "$NEW_DATA" ]; then exit; fi
if runs "$OLD_DATA"; then
  started_by_pg_upgrade "$OLD_DATA" || die "the old server is running: run upg rollback"
  halt "$OLD_BIN" "$OLD_DATA"
fi
# initdb starts no postmaster, and pg_upgrade changes nothing before it has started one.
if [ ! -e "$NEW_DATA" ] || [ -e "$NEW_DATA/postmaster.opts" ] || is_disabled; then create_new; fi
copy_settings "$OLD_DATA" "$OLD_CONF" "$NEW_DATA" "$NEW_CONF"
open_socket
trap 'remove "$SOCKET"' EXIT
if ! run_pg_upgrade 2> failure; then
  set_unread_slots_aside || die "$(cat failure)"
  run_pg_upgrade
fi
touch "$NEW_DATA/standby.signal"
# pg_upgrade's last server ran without fsync.
sync "$NEW_DATA" "$NEW_DATA/global/pg_control" "$NEW_DATA"/pg_wal/0*
control "$NEW_BIN" "$NEW_DATA" 'Latest checkpoint location' > upgraded.new
[ -s upgraded.new ] || die "$NEW_DATA has no valid pg_control"
sync upgraded.new
mv upgraded.new upgraded
sync .
