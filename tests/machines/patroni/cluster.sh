# shellcheck shell=bash
# Debian's PostgreSQL and Patroni, in synchronous mode, with HTTPS and a password for the API. Its etcd is on the same nodes.

export PORT=5432

install_packages() {
  # Patroni creates the cluster.
  put m1 /etc/postgresql-common/createcluster.d/patroni.conf <<< 'create_main_cluster = false'
  install_old postgresql-15 patroni python3-etcd etcd-server pgbouncer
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
