# shellcheck shell=bash
# What a restart would change or fail on is refused while all servers are up. A login that the other brokers reject ends the wait early.

before=$(processes)
JOB=check with_inventory '/^m[0-9]/s,$, client_config=config/admin.properties,' upg 0 run

on m3 sed -i /^min.insync.replicas/d "$CONFIG"
JOB=restart refuses 'm3: a restart would change min.insync.replicas from 2 to 1'
on m3 sed -i '1i min.insync.replicas=2' "$CONFIG"

# Only Kafka 4 requires a megabyte.
on m3 sed -i '1i log.segment.bytes=1000' "$CONFIG"
upg 3 run --set "version=$NEW" --set "archive=$(archive "$NEW")" --set finalize=false --limit m3
says "m3: Kafka $NEW rejects its configuration: Invalid value 1000 for configuration log.segment.bytes"
on m3 sed -i 1d "$CONFIG"
upg 0 abort --yes

on m3 chown root: /opt/kafka/config/jaas.conf
JOB=restart refuses "m3: the next start of Kafka needs /opt/kafka/config/jaas.conf, which the user kafka can't read" --limit m3
on m3 chown kafka: /opt/kafka/config/jaas.conf
expect "the servers' processes" "$(processes)" "$before"

echo "listener.name.sasl_plaintext.plain.sasl.jaas.config=$(login nobody) user_broker=broker-secret user_admin=admin-secret;" > login.properties
JOB=configuration upg 3 run --set changes=login.properties --set heal_timeout=3m --limit m3
says "m3 was started, but can't recover: .*Invalid username or password"
on m3 sed -i /nobody/d "$CONFIG"
on m3 systemctl restart kafka
upg 0 resume
