set -eu; eval "$FUNCTIONS"
WORK=$(mktemp -d "$OLD_DATA.upg-trial.XXXXXX")
open_socket
trap 'cd /; halt "$OLD_BIN" "$WORK/old"; halt "$NEW_BIN" "$WORK/new"; remove "$WORK" "$SOCKET"' EXIT
trap 'exit 1' HUP INT TERM
cd "$WORK"
ISOLATED="-c archive_mode=off -c synchronous_standby_names= -c shared_buffers=32MB -c huge_pages=off -c fsync=off"
read_origin > initdb
empty() {
  create "$1" "$WORK/$2" ''
  copy_settings "$OLD_DATA" "$OLD_CONF" "$WORK/$2" "$(dirname "$(config_of "$2")")"
}
config_of() { if [ "$OLD_CONF" = "$OLD_DATA" ]; then echo "$WORK/$1/postgresql.conf"; else echo "$WORK/$1.conf/postgresql.conf"; fi; }
restore() {
  options="-c config_file=$(config_of "$2") -c data_directory=$WORK/$2 $PRIVATE $ISOLATED -c listen_addresses= -k $SOCKET"
  "$1/pg_ctl" start -s -D "$WORK/$2" -l "$2.log" -o "$options -p 5432" 2> /dev/null || { tail -n 4 "$2.log" >&2; exit 11; }
  login superuser "$1/pg_dumpall" -w --schema-only --no-role-passwords --no-subscriptions --no-tablespaces \
    --lock-wait-timeout 60s -f schema.sql || exit 12
  own=$(sql "$OLD_BIN" "SELECT format('CREATE ROLE %I;', current_user)")
  grep -avxF "$own" schema.sql | "$1/psql" -Xqw -v ON_ERROR_STOP=1 -h "$SOCKET" -p 5432 -U "$OWNER" > /dev/null || exit 12
  halt "$1" "$WORK/$2"
}
empty "$NEW_BIN" new || exit 11
if [ "$role" = primary ]; then
  upgrade "$OLD_DATA" "$OLD_CONF/postgresql.conf" "$WORK/new" "$(config_of new)" --check -p "$PGPORT" -P $((PGPORT % 65535 + 1)) || exit 13
fi
restore "$NEW_BIN" new
if [ "$role" = primary ]; then
  remove "$WORK/new"
  empty "$NEW_BIN" new
  empty "$OLD_BIN" old
  restore "$OLD_BIN" old
  began=$(date +%s)
  upgrade "$WORK/old" "$(config_of old)" "$WORK/new" "$(config_of new)" --jobs "$jobs" || exit 14
  echo "seconds $(($(date +%s) - began))"
fi
