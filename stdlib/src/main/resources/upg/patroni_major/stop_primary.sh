set -eu; eval "$FUNCTIONS"
standby_senders() {
  sql "$OLD_BIN" "SELECT pid || ' ' || application_name FROM pg_stat_replication WHERE state = 'streaming'" |
    while read -r pid name; do if echo "$standbys" | grep -qxF -- "$name"; then echo "$pid"; fi; done
}
# Only a shutdown with the standbys connected gives them its checkpoint.
restart() {
  "$OLD_BIN/pg_ctl" start -s -t 86400 -D "$OLD_DATA" -l "$WORK/recovery.log" -o "-c config_file=$OLD_CONF/postgresql.conf" ||
    die "$(tail -n 4 "$WORK/recovery.log")"
  connect "$OLD_DATA"
  deadline=$(($(date +%s) + 30))
  until [ "$(standby_senders | wc -l)" -ge "$(echo "$standbys" | wc -l)" ] || [ "$(date +%s)" -ge "$deadline" ]; do sleep 0.5; done
}
# A WAL sender exits only once its client has confirmed everything, and some clients never do. Source: WalSndDone in walsender.c.
disconnect_readers() {
  postmaster=$(sed -n 1p "$OLD_DATA/postmaster.pid")
  ps -e -ww -o ppid= -o pid= -o args= | while read -r parent pid title; do
    case "$parent $title" in "$postmaster "*': walsender '*) ;; *) continue ;; esac
    if ! grep -qsx "$pid" "$WORK/senders" && kill -TERM "$pid"; then echo "disconnected the reader ${title#*: walsender }"; fi
  done
}
if [ ! -s "$WORK/checkpoint" ]; then
  runs "$OLD_DATA" || restart
  if ! is_stopping "$OLD_DATA"; then
    connect "$OLD_DATA"
    standby_senders > "$WORK/senders"
  fi
  if ! "$OLD_BIN/pg_ctl" stop -s -D "$OLD_DATA" -m fast -t 10 2> /dev/null; then
    if runs "$OLD_DATA"; then disconnect_readers; fi
    while runs "$OLD_DATA"; do sleep 0.1; done
  fi
  state=$(control "$OLD_BIN" "$OLD_DATA" 'Database cluster state')
  [ "$state" = 'shut down' ] || die "the state is '$state', not that of a primary after a clean shutdown"
  require_tablespaces
  control "$OLD_BIN" "$OLD_DATA" 'Latest checkpoint location' > "$WORK/checkpoint"
  sync "$WORK/checkpoint" "$WORK"
fi
echo "checkpoint $(cat "$WORK/checkpoint")"
