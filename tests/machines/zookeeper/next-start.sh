# shellcheck shell=bash
# What a restart would fail on is refused while all servers are up. A login that the other servers reject ends the wait early.

printf '%s\n' '[zookeeper]' "$(hosts)" > inventory.ini
config=/etc/zookeeper/conf/zoo.cfg
before=$(processes)

on m3 sed -i '1i electionAlg=1' $config
upg 3 run --set version=newest
says "m3: ZooKeeper [0-9.]+ rejects $config: Invalid electionAlg"
on m3 sed -i 1d $config
upg 0 abort --yes

expect "the servers' processes" "$(processes)" "$before"

broken=$(followers | sed -n 1p)
# Debian's class path has no logger.
on "$broken" tee -a /etc/default/zookeeper > /dev/null << 'END'
CLASSPATH=$CLASSPATH:/usr/share/java/slf4j-simple.jar
JAVA_OPTS="$JAVA_OPTS -Dorg.slf4j.simpleLogger.logFile=/var/log/zookeeper/zookeeper.log"
END
on "$broken" sed -i s/peer-secret/outdated/ /etc/zookeeper/jaas.conf
JOB=restart upg 3 run --set heal_timeout=3m --limit "$broken"
says "$broken was started, but can't recover: .*Authentication failed"
on "$broken" sed -i s/outdated/peer-secret/ /etc/zookeeper/jaas.conf
on "$broken" systemctl restart zookeeper
upg 0 resume
