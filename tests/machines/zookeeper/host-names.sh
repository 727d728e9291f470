# shellcheck shell=bash
# The inventory has only host names. The four jobs find the rest, also with a server down, and with only a TLS port.

printf '%s\n' '[zookeeper]' "$(hosts)" > inventory.ini
old=$(installed m1 zookeeperd)

# No earlier run helps with the server that is down.
with_one_down() {
  down=$(followers | sed -n 1p)
  on "$down" systemctl stop zookeeper
  rm -rf .upg
  upg 0 plan --set version=newest
  says "already down, and so first: $down"
  never_says user=root
  JOB=check upg 3 run
  says "$down is not serving requests on [0-9.]+:2181: start it"
}

JOB=check upg 0 run
upg 0 plan -v --set version=newest
says 'found on m1, m2, m3: .*unit=zookeeper .*package=zookeeperd'
says 'home=/etc/zookeeper \(a guess\)'

on m1 sed -i '1i JAVA_TOOL_OPTIONS=-Dzookeeper.snapshot.trust.empty=true' /etc/default/zookeeper
on m2 touch /var/lib/zookeeper/initialize
refuses 'm1: the next start of ZooKeeper gets snapshot.trust.empty=true from /etc/default/zookeeper' --set version=newest
says 'm2: /var/lib/zookeeper/initialize would let it vote'
on m1 sed -i 1d /etc/default/zookeeper
on m2 rm /var/lib/zookeeper/initialize
printf '%s\n' dataDir=/var/lib/zookeeper clientPort=2181 > alone.cfg
printf '%s\n' '[zookeeper:vars]' ansible_become=true > become.ini
JOB=restart refuses 'm1, m2, m3: its next .* has no other servers' -i become.ini --set files=alone.cfg=conf/zoo.cfg

with_one_down
upg 0 run --set version=newest
each is_upgraded libzookeeper-java
JOB=rollback upg 0 run --set "version=$old"
expect 'the package' "$(installed m3 libzookeeper-java)" "$old"

for node in "${NODES[@]}"; do use_tls "$node"; done
JOB=check upg 0 run
JOB=restart upg 0 plan -v
says 'tls_config=/etc/zookeeper/conf/zoo.cfg'
with_one_down
JOB=restart upg 0 run
each has_started zookeeper 5
! grep -r 'store.*s secret' .upg || fail "the keystore's password has left the node"

put m2 /etc/zookeeper/client.cfg <<< ssl.trustStore.location=/etc/zookeeper/none.pem
sed -i '/^m2/s,$, tls_config=/etc/zookeeper/client.cfg,' inventory.ini
JOB=check upg 3 run
says "m2: can't query port 2181 with TLS .*none.pem"
