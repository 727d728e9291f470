# Takes each Sentinel as an argument HOST,PORT, `master_name`, the `least` number of replicas, and the functions `server` and `ask`.
# Those run the client through `call`: for this server, and for the Sentinel at `host` and `port`. It runs with `set -e`.
call() (
  if [ -n "$1" ]; then export REDISCLI_AUTH="$1"; fi
  shift
  timeout "$@"
)
fail() { echo "failed: $1" >&2; exit 1; }
use() { host=$(echo "$1" | cut -d , -f 1); port=$(echo "$1" | cut -d , -f 2); }
sentinel() { ask sentinel "$1" "$master_name"; }
tilt() { ask info sentinel | tr -d '\r' | sed -n 's/^sentinel_tilt://p'; }
info() { server info "$1" | tr -d '\r' | sed -n "s/^$2://p"; }
monitored() { sentinel master | sed -n "/^$1\$/{n;p;}"; }
address() { sentinel get-master-addr-by-name; }
promoted() { named=$(address) && [ -n "$named" ] && [ "$named" != "$old" ] && new=$named; }
# Succeeds if the `replicas` are still listed, and all that are listed have this offset: Sentinel may promote any, also one that the inventory lacks.
# A client such as `redis-cli --rdb` has the port 0, and can't be promoted.
caught_up() {
  server info replication | awk -F , '
    sub(/^slave[0-9]+:/, "") && $2 != "port=0" {
      listed[$1 "," $2]
      if ($3 == "state=online" && substr($4, length("offset=") + 1) + 0 >= end + 0) current++; else behind++
    }
    END {
      for (i = split(replicas, wanted, " "); i > 0; i--) if (!(wanted[i] in listed)) behind++
      exit (behind > 0 || current < least)
    }
  ' least="$least" replicas="$replicas" end="$1"
}
now() { LC_ALL=C awk '{ printf "%.0f", $1 * 1000 }' /proc/uptime; }
await_replicas() {
  limit=$(($(now) + patience))
  offset=$(info replication master_repl_offset)
  [ -n "$offset" ] || return 1
  until caught_up "$offset"; do
    [ "$(now)" -lt $limit ] || return 1
    sleep 0.05
  done
}
set_limits() { ask sentinel set "$master_name" down-after-milliseconds "$1" failover-timeout "$2"; }
# Makes the Sentinel abort a failover that has promoted nothing, and keeps it from starting one because the paused primary looks down. RESET
# could undo half of a promotion that comes at the same moment. Source: sentinelFailoverWaitPromotion in sentinel.c.
hold() {
  case $held$denied in *" $each,"*) return 0 ;; esac
  case $(ask sentinel set upg-no-such-primary y z 2>&1) in *NOPERM*) denied="$denied $each,"; return 0 ;; esac
  down=$(monitored down-after-milliseconds) && limit=$(monitored failover-timeout) && [ -n "$down" ] && [ -n "$limit" ] || return 0
  held="$held $each,$down,$limit"
  echo "changing down-after-milliseconds from $down and failover-timeout from $limit on $host:$port until writes resume"
  set_limits $((down + 90000)) 1000
}
# A Sentinel whose ping is still unanswered would declare the primary down at once.
release() {
  limit=$(($(now) + 3000)) restored=true
  for each in $held; do
    use "$each"
    while [ "$(now)" -lt $limit ] && [ "$(monitored last-ping-sent)" != 0 ]; do sleep 0.1; done
    set -- "$(echo "$each" | cut -d , -f 3)" "$(echo "$each" | cut -d , -f 4)"
    if set_limits "$@"; then continue; fi
    echo "failed: run \`SENTINEL SET $master_name down-after-milliseconds $1 failover-timeout $2\` on $host:$port to restore its settings" >&2
    restored=false
  done
  $restored
}
# Succeeds if a Sentinel has promoted a replica, or if none can any more. Leaves those that still might in `pending`.
settle() {
  pending='' responding=''
  for each in $ready; do
    use "$each"
    case "$asked " in *" $each "*) mode=asked:$(tilt) ;; *) mode='' ;; esac
    if [ "$mode" = asked: ]; then pending="$pending $host:$port"; continue; fi
    if ! flags=$(monitored flags); then
      if [ -n "$mode" ]; then pending="$pending $host:$port"; else ready=$(echo "$ready " | sed "s/ $each / /"); fi
      continue
    fi
    if promoted; then return 0; fi
    # It would fail over when TILT ends, with writes no longer paused. Only RESET withdraws the request.
    if [ "$mode" = asked:1 ] && sentinel reset; then continue; fi
    responding="$responding $each"
    case $flags in
      *_down*|*failover*) ;;
      master*) if [ "$named" = "$old" ]; then continue; fi ;;
    esac
    pending="$pending $host:$port"
  done
  if [ -z "$pending" ]; then return 0; fi
  for each in $responding; do use "$each"; hold; done
  return 1
}
measure() { echo "paused $(($(now) - paused)) ms"; }
resume_writes() {
  server client unpause || fail "$1, and the pause couldn't be lifted: it expires within 90s"
  measure
  fail "$1. Writes were paused for $((($(now) - paused + 500) / 1000))s, and this server accepts them again. $2"
}

held='' denied=''
trap 'status=$?; release && [ $status = 0 ] || exit 1' EXIT
trap 'fail "the command was terminated. If writes are paused, that expires within 90s: check that there is only one primary"' HUP TERM
if [ "$(info replication role)" = slave ]; then exit 0; fi
# The health check has just seen the inventory's replicas among these.
replicas=$(info replication 'slave[0-9]*' | sed -n '/,port=0,/d; s/,state=online,.*//p' | paste -s -d ' ')
# In TILT mode, a Sentinel accepts FAILOVER but does nothing for up to 30s. Source: sentinelHandleRedisInstance in sentinel.c.
ready='' asked='' old='' new='' deadline=$(($(now) + 45000))
while true; do
  tilted=false
  for each in "$@"; do
    use "$each"
    case $(tilt) in 0) ;; 1) tilted=true; continue ;; *) continue ;; esac
    if [ "$(monitored runid)" != "$(info server run_id)" ] || [ "$(monitored flags)" != master ]; then
      fail "the Sentinel at $host:$port doesn't see this server as a healthy primary. Nothing was changed: see that Sentinel's log"
    fi
    if [ -z "$old" ]; then old=$(address); down_after=$(monitored down-after-milliseconds); fi
    if [ "$(address)" = "$old" ]; then ready="$ready $each"; fi
  done
  if [ -n "$ready" ]; then break; fi
  if ! $tilted || [ "$(now)" -gt $deadline ]; then
    fail "every Sentinel is in TILT mode or doesn't respond. Nothing was changed: see their logs"
  fi
  sleep 0.5
done
# Fail now if the new role can't be saved: the server would restart as a second primary.
server config rewrite || fail "CONFIG REWRITE failed. Nothing was changed: let the server write to its configuration file's directory"

# Give up before the Sentinels declare the paused primary down, or they might promote a replica that lags. Replicas report once a second.
patience=$((down_after / 2))
if [ $patience -lt 1500 ]; then patience=1500; elif [ $patience -gt 10000 ]; then patience=10000; fi
await_replicas || fail "a replica lags by more than $patience ms. Writes were not paused: try again under less load"

paused=$(now)
deadline=$((paused + 60000))
server client pause 90000 write || resume_writes "CLIENT PAUSE failed" "See the server's log"
failure="the replicas didn't catch up within $patience ms" advice="Try again under less load"
if await_replicas; then
  failure="every Sentinel refused to fail over, entered TILT mode or stopped responding" advice="See their logs"
  # A Sentinel that stalls drops its own attempt when it learns of the next one's. Source: sentinelProcessHelloMessage in sentinel.c.
  for each in $ready; do
    use "$each"
    if [ "$(now)" -gt $deadline ] || [ "$(tilt)" != 0 ]; then continue; fi
    if promoted; then break; fi
    # The status is 1 for a refusal. After a timeout, the request may still arrive.
    status=0
    sentinel failover || status=$?
    if [ $status != 1 ]; then asked="$asked $each"; fi
    limit=$(($(now) + 6000))
    while [ $status -le 1 ] && flags=$(monitored flags); do
      if promoted; then break 2; fi
      case $flags in *failover*) ;; *) break ;; esac
      if [ "$(tilt)" != 0 ]; then break; fi
      if [ "$(now)" -gt $limit ]; then
        failure="the Sentinel at $host:$port promoted no replica within 6s"
        advice="On the replicas, \`ACL LOG\` and \`INFO errorstats\` show the commands that they have rejected"
        break 2
      fi
      sleep 0.05
    done
  done
fi
until [ -n "$new" ] || settle; do
  # While all replicas follow this server, none has been promoted.
  if caught_up 0; then limit=15000; else limit=70000; fi
  if [ "$(now)" -gt $((paused + limit)) ]; then
    resume_writes "$failure, and the request couldn't be withdrawn from$pending" \
      "A failover from there would lose writes: restart that Sentinel now, and check that there is only one primary"
  fi
  sleep 0.05
done
[ -n "$new" ] || resume_writes "$failure" "$advice"

primary=$(echo "$new" | paste -s -d ' ')
# shellcheck disable=SC2086 # a host and a port
server replicaof $primary || fail "$primary was promoted, but this server didn't follow it. Run \`REPLICAOF $primary\` there before the pause expires"
# Disconnected clients ask Sentinel for the new primary.
# shellcheck disable=SC2015 # any of them may fail
server client kill type normal && server client kill type pubsub && server client unpause && measure && server config rewrite ||
  fail "this server follows $primary, but didn't finish. Run \`CLIENT UNPAUSE\` and \`CONFIG REWRITE\` there"
