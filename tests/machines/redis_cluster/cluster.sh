# shellcheck shell=bash
# Debian's Redis with a password, and two instances of its template unit on each node. Port 7000 has a primary, whose replica is on port 7001 of
# the next node.

export PORT=7000
PORTS=(7000 7001)

install_packages() {
  install_old redis-server
  on m1 systemctl -q disable --now redis-server
}

offer_updates() { offer_revision redis-server redis-tools; }

configure() {
  local port
  for port in "${PORTS[@]}"; do
    on "$1" cp -p /etc/redis/redis.conf "/etc/redis/redis-$port.conf"
    on "$1" tee -a "/etc/redis/redis-$port.conf" > /dev/null << END
bind 0.0.0.0
port $port
pidfile /run/redis-$port/redis-server.pid
logfile /var/log/redis/redis-server-$port.log
dbfilename dump-$port.rdb
appendonly yes
appenddirname appendonly-$port
repl-diskless-sync-delay 0
cluster-enabled yes
cluster-config-file nodes-$port.conf
requirepass cluster-secret
masterauth cluster-secret
END
    on "$1" systemctl -q enable --now "redis-server@$port"
  done
  if [[ $1 == m1 ]]; then create_cluster; fi
}

create_cluster() {
  local node
  for node in "${NODES[@]}"; do await 60 cli "$node" 7001 ping; done
  cli m1 7000 --cluster create "$(address m1):7000" "$(address m2):7000" "$(address m3):7000" --cluster-yes > /dev/null
  add_replica m2 m1
  add_replica m3 m2
  add_replica m1 m3
}

# add_replica NODE PRIMARY_NODE
add_replica() {
  cli "$1" 7001 cluster meet "$(address "$2")" 7000 > /dev/null
  await 60 cli "$1" 7001 cluster replicate "$(cli "$2" 7000 cluster myid)"
}

inventory() {
  hosts
  echo 'password: cluster-secret' > values.yml
}

# cli NODE PORT COMMAND...
cli() { on "$1" env REDISCLI_AUTH=cluster-secret redis-cli -e -p "$2" "${@:3}"; }

# Every node has a primary. The playbooks come to m3 last.
leads() { [[ $1 == m3 ]]; }

is_healthy() {
  local node port
  for node in "${NODES[@]}"; do
    for port in "${PORTS[@]}"; do
      [[ $(cli "$node" "$port" cluster info) == *cluster_state:ok*cluster_known_nodes:6* ]] || return
      [[ $(cli "$node" "$port" info replication) =~ state=online|master_link_status:up ]] || return
      (($(cli "$node" "$port" cluster nodes | grep -c 'slave .* connected') == 3)) || return
    done
  done
}

# Leaves out three servers, so that the scenario fails if any two of the six are down.
count_servers() {
  local node
  while sleep 0.3; do
    for node in "${NODES[@]}"; do ss -N "$TAG-$node" -Hltn 'sport = 7000 or sport = 7001'; done | tail -n +4 | wc -l
  done
}
