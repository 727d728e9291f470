# shellcheck shell=bash
# Debian's PostgreSQL and Patroni, in synchronous mode, with HTTPS and a password for the API. Its etcd is on the same nodes.

export PORT=5432

install_packages() {
  # Patroni creates the cluster.
  put m1 /etc/postgresql-common/createcluster.d/patroni.conf <<< 'create_main_cluster = false'
  install_old postgresql-15 patroni python3-etcd etcd-server etcd-client pgbouncer pgbackrest
  on m1 systemctl -q disable --now etcd patroni pgbouncer
  on m1 rm -rf /var/lib/etcd/default
}

offer_updates() { offer_revision postgresql-15 postgresql-client-15 libpq5; }

configure() {
  local ip
  ip=$(address "$1")
  put_certificates "$1" /etc/patroni postgres
  put "$1" /etc/default/etcd << END
ETCD_LISTEN_CLIENT_URLS=http://$ip:2379
ETCD_ADVERTISE_CLIENT_URLS=http://$ip:2379
ETCD_LISTEN_PEER_URLS=http://$ip:2380
ETCD_INITIAL_ADVERTISE_PEER_URLS=http://$ip:2380
ETCD_INITIAL_CLUSTER=m1=http://$NET.11:2380,m2=http://$NET.12:2380,m3=http://$NET.13:2380
END
  # The layout of Debian's pg_createconfig_patroni.
  put "$1" /etc/patroni/config.yml -m 640 -g postgres << END
scope: 15-main
name: $1
etcd3: {hosts: "$NET.11:2379,$NET.12:2379,$NET.13:2379"}
restapi:
  listen: $ip:8008
  connect_address: $ip:8008
  certfile: /etc/patroni/server.pem
  keyfile: /etc/patroni/server.key
  cafile: /etc/patroni/ca.pem
  authentication: {username: patroni, password: api-secret}
ctl: {cacert: /etc/patroni/ca.pem}
bootstrap:
  method: pg_createcluster
  pg_createcluster: {command: /usr/share/patroni/pg_createcluster_patroni}
  dcs:
    loop_wait: 3
    synchronous_mode: true
    postgresql:
      use_pg_rewind: true
      pg_hba: [local all all peer, host all all $NET.0/24 scram-sha-256, host replication all $NET.0/24 scram-sha-256]
postgresql:
  create_replica_methods: [pg_clonecluster]
  pg_clonecluster: {command: /usr/share/patroni/pg_clonecluster_patroni}
  listen: $ip:5432
  connect_address: $ip:5432
  use_unix_socket: true
  data_dir: /var/lib/postgresql/15/main
  bin_dir: /usr/lib/postgresql/15/bin
  config_dir: /etc/postgresql/15/main
  pgpass: /var/lib/postgresql/15-main.pgpass
  authentication:
    replication: {username: replicator, password: replicator-secret}
    superuser: {username: postgres, password: postgres-secret}
  parameters: {unix_socket_directories: /var/run/postgresql}
END
  on "$1" systemctl -q enable --now etcd
  on "$1" systemctl -q enable --now patroni
}

inventory() {
  printf '%s\n' '[patroni]' "$(hosts)" '[patroni:vars]' home=/usr/lib/postgresql/15
  echo 'api_password: api-secret' > values.yml
}

# sql NODE QUERY
sql() { on "$1" /usr/sbin/runuser -u postgres -- env -C / /usr/lib/postgresql/15/bin/psql -qAtX -c "$2"; }

# shows NODE PATH PATTERN: asks the API, without a client certificate.
shows() {
  printf 'GET /%s HTTP/1.0\r\n\r\n' "$2" | { timeout 5 openssl s_client -quiet -connect "$(address "$1"):8008" || true; } | grep -E -- "$3"
}

# reconfigure NODE SED_SCRIPT
reconfigure() {
  on "$1" sed -i "$2" /etc/patroni/config.yml
  on "$1" systemctl reload patroni
}

leads() { [[ $(sql "$1" 'select pg_is_in_recovery()') == f ]]; }

is_healthy() {
  [[ $(sql "$(leader)" "select string_agg(sync_state, ' ' order by sync_state) from pg_stat_replication") == 'async sync' &&
    $(on m1 patronictl -c /etc/patroni/config.yml show-config) != *pause* ]]
}

# Gives the cluster what a major upgrade must cope with, and installs conda-forge's PostgreSQL 16. Sets $PRIMARY, $CANDIDATE, which may be
# promoted, $RESERVE, which may not, and the $ACCEPTED options of the upgrade. Each machine has its own archive.
set_up_major_upgrade() {
  local node conda
  printf '%s\n' '[patroni]' "$(hosts)" > inventory.ini
  echo 'password: api-secret' > values.yml
  PRIMARY=$(leader)
  CANDIDATE=$(followers | sed -n 1p)
  RESERVE=$(followers | sed -n 2p)
  reconfigure "$RESERVE" '/^scope:/a tags: {nofailover: true}'
  on m1 patronictl -c /etc/patroni/config.yml edit-config --force --quiet -p wal_level=logical -p shared_preload_libraries=pg_prewarm \
    -p archive_mode=on -p 'archive_command=test ! -f /srv/archive/15/%f && cp %p /srv/archive/15/%f' \
    -s 'postgresql.recovery_conf.restore_command=cp /srv/archive/15/%f %p' -s 'slots.cdc={type: logical, database: postgres, plugin: pgoutput}'
  for node in "$CANDIDATE" "$RESERVE" "$PRIMARY"; do
    on "$node" systemctl stop patroni
    on "$node" install -d -o postgres /srv/wal /srv/fast /srv/archive /srv/archive/15
    on "$node" mv /var/lib/postgresql/15/main/pg_wal /srv/wal/15
    on "$node" ln -s /srv/wal/15 /var/lib/postgresql/15/main/pg_wal
    on "$node" systemctl start patroni
    await 90 is_healthy
  done
  PRIMARY=$(leader)
  CANDIDATE=$(followers | grep -vx "$RESERVE")
  sql "$PRIMARY" "create tablespace fast location '/srv/fast'"
  sql "$PRIMARY" 'create table pooled tablespace fast as select 0 as n; create index on pooled (n)'

  # The programs have their directory built in.
  conda=$(download conda postgresql=16.14)
  for node in "${NODES[@]}"; do
    tar -C / -c "${conda#/}"/{bin,lib,share} | on "$node" tar -C / -x
    on "$node" install -d /usr/lib/postgresql/16/bin
    on "$node" sh -c "ln -s '$conda'/bin/pg_* '$conda'/bin/postgres '$conda'/bin/initdb '$conda'/bin/psql '$conda'/bin/vacuumdb /usr/lib/postgresql/16/bin"
  done
  ACCEPTED=(--set version=16 --accept old-patroni=test --accept old-replica-method=test --accept loses-slot=test --yes)
  OWN_ARCHIVE=(--set 'archive_command=test ! -f /srv/archive/16/%f && cp %p /srv/archive/16/%f' --set 'restore_command=cp /srv/archive/16/%f %p'
    --set "archive_setup=mkdir -p /srv/archive/\$VERSION")
}

# has_only NODE MAJOR: the node has no other version's directories, and nothing keeps its Patroni from starting.
has_only() {
  expect "the directories of $1" "$(on "$1" sh -c 'echo /var/lib/postgresql/1?/* /srv/wal/* /srv/fast/*' | sed 's/_[0-9]*$//')" \
    "/var/lib/postgresql/$2/main /srv/wal/$2 /srv/fast/PG_$2"
  expect "the drop-ins of $1" "$(on "$1" systemctl show --value --property DropInPaths patroni)" ''
}

passes_amcheck() {
  on "$(leader)" /usr/sbin/runuser -u postgres -- env -C / /usr/lib/postgresql/15/bin/pg_amcheck --install-missing --heapallindexed postgres
}

# strike kill|power STEP: once upg has begun this step or a later one, kills it or cuts the primary's power. A run that has ended is resumed first.
strike() {
  local attempts=0
  until has_begun "$2" && kill -0 "$UPG_PID" 2> /dev/null; do
    if ! kill -0 "$UPG_PID" 2> /dev/null; then
      cat screen
      if is_on_screen Succeeded; then return; fi
      ((attempts++ < 3)) || fail "the resumes don't reach $2"
      await 120 has_booted "$PRIMARY"
      start_upg resume --yes --on-failure stop
    fi
    sleep 0.1
  done
  # The seed picks the moment within the step.
  sleep "$((SEED / 10 % 2)).$((SEED % 10))"
  echo "(the fault $1 strikes at $2)"
  if [[ $1 == power ]]; then lose_power "$PRIMARY"; else end_upg; fi
}

# The screen has no line for the first change, or for the start of Patroni's pause.
has_begun() {
  local steps='prepare|checkpoint|stop all|pg_upgrade|start read-only|promote|rough statistics|clone|full statistics|health check'
  [[ $1 != prepare ]] || on "$RESERVE" test -e /var/lib/postgresql/15/main.upg-major/record || return
  is_on_screen "▸ ($1${steps#*"$1"})" || { [[ $1 == checkpoint ]] && grep -q 'to apply the pause' "$(find .upg/runs -name run.log | sort | tail -n 1)"; }
}

end_upg() {
  kill -s KILL "$UPG_PID" 2> /dev/null || true
  wait "$UPG_PID" 2> /dev/null || true
}

# rolls_back_after kill|power STEP
rolls_back_after() {
  start_upg run "${ACCEPTED[@]}" "${OWN_ARCHIVE[@]}" --on-failure stop
  strike "$1" "$2"
  end_upg
  cat screen
  await 120 has_booted "$PRIMARY"
  upg 0 rollback --yes
  says 'health check passes'
  each has_only 15
  await 90 is_healthy
  passes_amcheck
  PRIMARY=$(leader)
  CANDIDATE=$(followers | grep -vx "$RESERVE")
}

# Proves that a failover works, and that the former primary returns as a standby.
fails_over() {
  local former
  former=$(leader)
  await 60 may_be_promoted "$1"
  await 60 kill_machine "$former"
  await 120 leads "$1"
  boot "$former"
  await 180 has_standby "$1" sync
}

# Patroni records a synchronous standby in the DCS seconds after PostgreSQL reports it, and promotes no other.
may_be_promoted() { [[ $(on "$1" patronictl -c /etc/patroni/config.yml list --format tsv | grep -F "$(address "$1")") == *'Sync Standby'* ]]; }

has_standby() { [[ $(sql "$1" "select count(*) from pg_stat_replication where sync_state = '$2'") == 1 ]]; }
