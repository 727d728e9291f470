# shellcheck shell=bash
# OpenSearch with a partly nested opensearch.yml. The practice cluster's proxy stands in for the login and TLS of the security plugin.

export PORT=9200

# A container can't raise vm.max_map_count, nor its limit on open files. The bootstrap checks require both only of a node whose transport isn't on
# a loopback address.
configure() {
  on "$1" tee -a /etc/opensearch/opensearch.yml > /dev/null << END
cluster:
  name: machines
  initial_cluster_manager_nodes: [m1, m2, m3]
node.name: \${HOSTNAME}
node.processors: 1
http:
  host: $(address "$1")
  publish_port: 9243
transport.host: 127.0.1.${1#m}
discovery.seed_hosts: [127.0.1.1, 127.0.1.2, 127.0.1.3]
cluster.routing.allocation.disk.threshold_enabled: false
indices.breaker.total.use_real_memory: false
END
  printf '%s\n' -Xms256m -Xmx256m -XX:-UseG1GC -XX:+UseSerialGC -XX:TieredStopAtLevel=1 -XX:+UnlockDiagnosticVMOptions \
    -XX:-BytecodeVerificationRemote | put "$1" /etc/opensearch/jvm.options.d/small.options -m 640 -g opensearch
  # Three nodes start at once on a busy machine.
  override "$1" opensearch TimeoutStartSec=300
  forward_transport "$1"
  start_proxy "$1"
  on "$1" systemctl -q enable --now opensearch
}

# Connects the nodes' loopback addresses.
forward_transport() {
  local node
  for node in "${NODES[@]}"; do
    if [[ $node == "$1" ]]; then
      forward "$1" "$(address "$node")" "127.0.1.${node#m}"
    else
      forward "$1" "127.0.1.${node#m}" "$(address "$node")"
    fi
  done
}

# forward NODE FROM TO
forward() { on "$1" systemd-run -q socat "TCP-LISTEN:9300,bind=$2,fork,reuseaddr,nodelay,backlog=64" "TCP:$3:9300,nodelay"; }

start_proxy() {
  put "$1" /opt/proxy/proxy < "$HERE/../../playbooks/opensearch/practice/proxy"
  put "$1" /opt/proxy/certificate.pem < "$1.pem"
  put "$1" /opt/proxy/key.pem -m 600 < "$1.key"
  on "$1" systemd-run -q --setenv={"ADDRESS=$(address "$1")",HTTP_PORT=9200,PROXY_PORT=9243,PROXY_PASSWORD=admin-secret,TLS=yes,SHARED=/opt/proxy} \
    python3 /opt/proxy/proxy
  printf '%s\n' 'password: admin-secret' 'ca: ca.pem' > values.yml
}

inventory() { printf '%s\n' '[opensearch]' "$(hosts)"; }

# request NODE PATH [CURL_OPTION...]
request() { curl -fsS --noproxy '*' --max-time 30 -H 'Content-Type: application/json' "${@:3}" "http://$(address "$1"):9200$2"; }

leads() { [[ $(request "$1" '/_cat/cluster_manager?h=node') == "$1" ]]; }

is_healthy() {
  request m1 /ledger || request m1 /ledger -X PUT -d '{"settings": {"number_of_shards": 3, "refresh_interval": -1, "max_result_window": 100000}}' || return
  request m1 '/_cluster/health?wait_for_status=green&wait_for_nodes=3&timeout=5s'
}
