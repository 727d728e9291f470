# shellcheck shell=bash
# Debian's ZooKeeper. Its service is a SysV script, so the unit has no main process. The servers log in to each other with SASL.

export PORT=2181

install_packages() {
  install_old zookeeperd
  on m1 systemctl stop zookeeper
  on m1 systemctl -q disable zookeeper
  on m1 rm -rf /var/lib/zookeeper/version-2
}

offer_updates() { offer_revision zookeeperd zookeeper libzookeeper-java; }

configure() {
  on "$1" tee /etc/zookeeper/conf/myid <<< "${1#m}" > /dev/null
  printf '%s\n' dataDir=/var/lib/zookeeper "server."{1="$NET.11",2="$NET.12",3="$NET.13"}:2888:3888 \
    quorum.auth.{enable,learnerRequire,serverRequire}Sasl=true |
    on "$1" tee -a /etc/zookeeper/conf/zoo.cfg > /dev/null
  on "$1" tee -a /etc/default/zookeeper > /dev/null << END
JAVA_OPTS="-Xmx256m -XX:TieredStopAtLevel=1 -XX:+UseSerialGC -Djava.security.auth.login.config=/etc/zookeeper/jaas.conf"
END
  put "$1" /etc/zookeeper/jaas.conf -m 640 -g zookeeper << END
QuorumServer { org.apache.zookeeper.server.auth.DigestLoginModule required user_peer="peer-secret"; };
QuorumLearner { org.apache.zookeeper.server.auth.DigestLoginModule required username="peer" password="peer-secret"; };
Server { org.apache.zookeeper.server.auth.DigestLoginModule required user_app="app-secret"; };
END
  # `enable --now` doesn't start a SysV service.
  on "$1" systemctl -q enable zookeeper
  on "$1" systemctl start zookeeper
}

inventory() { printf '%s\n' '[zookeeper]' "$(hosts)" '[zookeeper:vars]' unit=zookeeper home=/etc/zookeeper config=conf/zoo.cfg; }

mode() {
  local ip
  ip=$(address "$1")
  if [[ -e tls-$ip ]]; then
    printf srvr | { timeout 5 openssl s_client -quiet -connect "$ip:2181" -cert client.pem -key client.key 2> /dev/null || true; }
  else
    timeout 5 bash -c "exec 3<> /dev/tcp/$ip/2181 && printf srvr >&3 && cat <&3"
  fi | sed -n 's/^Mode: //p'
}

# Restarts a server with only a TLS port, which requires a client certificate. Only its own user can read its zoo.cfg and key.
use_tls() {
  put "$1" /etc/zookeeper/ca.pem < ca.pem
  openssl pkcs12 -export -in "$1.pem" -inkey "$1.key" -passout "pass:store's secret" | put "$1" /etc/zookeeper/server.p12 -m 640 -g zookeeper
  on "$1" sed -i 's/^clientPort=/secureClientPort=/' /etc/zookeeper/conf/zoo.cfg
  printf '%s\n' serverCnxnFactory=org.apache.zookeeper.server.NettyServerCnxnFactory ssl.keyStore.location=/etc/zookeeper/server.p12 \
    "ssl.keyStore.password=store's secret" | on "$1" tee -a /etc/zookeeper/conf/zoo.cfg > /dev/null
  on "$1" chown :zookeeper /etc/zookeeper/conf/zoo.cfg
  on "$1" chmod 640 /etc/zookeeper/conf/zoo.cfg
  # Debian's class path lacks parts of Netty.
  on "$1" tee -a /etc/default/zookeeper > /dev/null << END
JAVA_OPTS="\$JAVA_OPTS -Dzookeeper.ssl.trustStore.location=/etc/zookeeper/ca.pem"
CLASSPATH=\$CLASSPATH$(printf ':/usr/share/java/%s.jar' netty-{codec,resolver,transport-native-unix-common} jctools-core)
END
  touch "tls-$(address "$1")"
  on "$1" systemctl restart zookeeper
  await 120 is_healthy
}

leads() { [[ $(mode "$1") == leader ]]; }

is_healthy() { [[ $(each mode | sort | xargs) == 'follower follower leader' ]]; }
