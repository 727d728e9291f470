# shellcheck shell=bash
# The inventory has only host names. The four jobs find the rest.

printf '%s\n' '[zookeeper]' "$(hosts)" > inventory.ini
old=$(installed m1 zookeeperd)

JOB=check upg 0 run
upg 0 plan --set version=newest
says 'found on m1, m2, m3: home=/etc/zookeeper .*unit=zookeeper .*package=zookeeperd'
upg 0 run --set version=newest
each is_upgraded libzookeeper-java
JOB=rollback upg 0 run --set "version=$old"
expect 'the package' "$(installed m3 libzookeeper-java)" "$old"
JOB=restart upg 0 run
each has_started zookeeper 4

down=$(followers | sed -n 1p)
on "$down" systemctl stop zookeeper
JOB=check with_inventory '' upg 3 run
says "ZooKeeper is not healthy: = more: $down is not serving"
on "$down" systemctl start zookeeper
