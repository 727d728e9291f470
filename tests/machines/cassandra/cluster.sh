# shellcheck shell=bash
# Cassandra with PasswordAuthenticator, and with the JMX login of "Security" in its documentation: only its own user can read those two files.

export PORT=9042

# With fixed tokens and no bootstrap, all nodes can start at once. A busy machine must not make a node seem down.
configure() {
  on "$1" tee -a /etc/cassandra/cassandra.yaml > /dev/null << END
cluster_name: machines
num_tokens: 1
initial_token: $(((${1#m} - 2) * 6000000000000000000))
auto_bootstrap: false
endpoint_snitch: GossipingPropertyFileSnitch
seed_provider:
  - class_name: org.apache.cassandra.locator.SimpleSeedProvider
    parameters:
      - seeds: "m1,m2,m3"
listen_address: $(address "$1")
rpc_address: $(address "$1")
authenticator: PasswordAuthenticator
default_keyspace_rf: 3
commitlog_segment_size: 4MiB
concurrent_reads: 4
concurrent_writes: 4
phi_convict_threshold: 12
END
  printf '%s\n' -XX:+UseSerialGC -XX:TieredStopAtLevel=1 -XX:+UnlockDiagnosticVMOptions -XX:-PrintWarnings -XX:-BytecodeVerificationRemote |
    on "$1" tee -a /etc/cassandra/jvm-{server,clients}.options > /dev/null
  printf '%s\n' -Xms512m -Xmx512m -Dcassandra.{ring_delay_ms=5000,skip_wait_for_gossip_to_settle=0} |
    on "$1" tee -a /etc/cassandra/jvm-server.options > /dev/null
  on "$1" sed -i -e '1i LOCAL_JMX=no' -e '/access.file/s/^#//' /etc/cassandra/cassandra-env.sh
  printf '%s\n' 'monitor monitor-secret' 'operator jmx-secret' | put "$1" /etc/cassandra/jmxremote.password -m 400 -o cassandra -g cassandra
  printf '%s\n' 'monitor readonly' 'operator readwrite' | put "$1" /etc/cassandra/jmxremote.access -m 400 -o cassandra -g cassandra
  on "$1" systemctl -q enable cassandra
  on "$1" systemctl start cassandra
}

inventory() { printf '%s\n' '[cassandra]' "$(hosts)"; }

leads() { false; }

is_healthy() { each server_pid && PYTHONPATH=$HERE python3 -B "$HERE/cassandra/client.py" "$NET".{11,12,13}; }

# nodetool NODE ARGUMENT...
nodetool() { on "$1" nodetool -u operator -pwf /etc/cassandra/jmxremote.password "${@:2}"; }
