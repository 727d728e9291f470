set -eu; eval "$FUNCTIONS"
require_new
[ -s "$WORK/checkpoint" ] || die "the cluster was not stopped for the upgrade"
cd "$WORK"
if [ ! -e upgraded ]; then
  if [ -e unused ]; then
    rm unused
    sync .
  else
    if runs "$OLD_DATA"; then die "the old server is running: run upg rollback"; fi
    create_new
  fi
  copy_settings "$OLD_DATA" "$OLD_CONF" "$NEW_DATA" "$NEW_CONF"
  open_socket
  trap 'remove "$SOCKET"' EXIT
  upgrade "$OLD_DATA" "$OLD_CONF/postgresql.conf" "$NEW_DATA" "$NEW_CONF/postgresql.conf" --jobs "$jobs"
  touch "$NEW_DATA/standby.signal"
  # pg_upgrade's last server ran without fsync.
  sync "$NEW_DATA" "$NEW_DATA/global/pg_control" "$NEW_DATA"/pg_wal/0*
  control "$NEW_BIN" "$NEW_DATA" 'Latest checkpoint location' > upgraded.new
  [ -s upgraded.new ] || die "$NEW_DATA has no valid pg_control"
  sync upgraded.new
  mv upgraded.new upgraded
  sync .
fi
