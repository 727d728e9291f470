# shellcheck shell=bash
# Apache's jars in the layout of its Debian package. Maven has no scripts, so these do what Apache's do with paths, users, options and output.
# Source: debian/, bin/ and conf/ in Cassandra's repository.

install_packages() {
  install_old openjdk-17-jre-headless
  offer_cassandra 5.0.2
  put m1 /usr/sbin/policy-rc.d -m 755 <<< $'#!/bin/sh\nexit 101'
  install_offered cassandra
  on m1 rm /usr/sbin/policy-rc.d
  on m1 systemctl -q disable cassandra
}

offer_updates() { offer_cassandra 5.0.3; }

offer_cassandra() (
  jars=$(download maven "org.apache.cassandra:cassandra-all:$1")
  mkdir "$WORK/cassandra-$1"
  cd "$WORK/cassandra-$1" || exit
  mkdir -p DEBIAN etc/{cassandra/triggers,default,init.d} usr/{bin,sbin,share/cassandra/lib} var/{lib,log}/cassandra
  cp "$jars"/*.jar usr/share/cassandra/lib
  mv "usr/share/cassandra/lib/cassandra-all-$1.jar" "usr/share/cassandra/apache-cassandra-$1.jar"
  ln -s "apache-cassandra-$1.jar" usr/share/cassandra/apache-cassandra.jar
  write_configuration
  write_programs
  write_service
  chmod 755 DEBIAN/* etc/init.d/* usr/{bin,sbin}/*
  offer_tree cassandra "$1" "$PWD" 'Depends: openjdk-17-jre-headless'
)

write_configuration() {
  echo '# Variables for the init script.' > etc/default/cassandra
  printf '%s\n' dc=dc1 rack=rack1 > etc/cassandra/cassandra-rackdc.properties
  printf '%s\n' -XX:+PerfDisableSharedMem -Djava.net.preferIPv4Stack=true > etc/cassandra/jvm-server.options
  touch etc/cassandra/jvm-clients.options
  printf -- '--add-opens %s=ALL-UNNAMED\n' java.base/java.{io,lang,lang.module,lang.reflect,math,net,nio,util,util.concurrent{,.atomic}} \
    java.base/jdk.internal.{loader,math,misc,module,ref,reflect} java.base/sun.nio.ch java.rmi/sun.rmi.{registry,server} \
    java.management.rmi/com.sun.jmx.remote.internal.rmi java.management/com.sun.jmx.remote.security jdk.management/com.sun.management.internal |
    tee etc/cassandra/jvm17-server.options > etc/cassandra/jvm17-clients.options
  cat > etc/cassandra/cassandra.yaml << 'END'
partitioner: org.apache.cassandra.dht.Murmur3Partitioner
data_file_directories:
    - /var/lib/cassandra/data
commitlog_directory: /var/lib/cassandra/commitlog
saved_caches_directory: /var/lib/cassandra/saved_caches
commitlog_sync: periodic
commitlog_sync_period: 10000ms
END
  cat > etc/cassandra/cassandra-env.sh << 'END'
JVM_OPTS="$JVM_OPTS -javaagent:$CASSANDRA_HOME/lib/jamm-0.4.0.jar"
JMX_PORT="7199"
if [ "${LOCAL_JMX:-yes}" = yes ]; then
  JVM_OPTS="$JVM_OPTS -Dcassandra.jmx.local.port=$JMX_PORT -Dcom.sun.management.jmxremote.authenticate=false"
else
  JVM_OPTS="$JVM_OPTS -Dcassandra.jmx.remote.port=$JMX_PORT -Dcom.sun.management.jmxremote.rmi.port=$JMX_PORT"
  JVM_OPTS="$JVM_OPTS -Dcom.sun.management.jmxremote.authenticate=true"
fi
JVM_OPTS="$JVM_OPTS -Dcom.sun.management.jmxremote.password.file=/etc/cassandra/jmxremote.password"
#JVM_OPTS="$JVM_OPTS -Dcom.sun.management.jmxremote.access.file=/etc/cassandra/jmxremote.access"
JVM_OPTS="$JVM_OPTS $JVM_EXTRA_OPTS"
END
  cat > etc/cassandra/logback.xml << 'END'
<configuration>
  <appender name="file" class="ch.qos.logback.core.FileAppender">
    <file>${cassandra.logdir}/system.log</file>
    <encoder><pattern>%-5level [%thread] %date %F:%L - %msg%n</pattern></encoder>
  </appender>
  <root level="INFO"><appender-ref ref="file"/></root>
</configuration>
END
  cat > etc/cassandra/logback-tools.xml << 'END'
<configuration>
  <appender name="errors" class="ch.qos.logback.core.ConsoleAppender">
    <target>System.err</target>
    <encoder><pattern>%-5level %msg%n</pattern></encoder>
  </appender>
  <root level="WARN"><appender-ref ref="errors"/></root>
</configuration>
END
}

# The paths are fixed, so a copy of a program in another directory still runs the installed jars.
write_programs() {
  cat > usr/share/cassandra/cassandra.in.sh << 'END'
CASSANDRA_HOME=/usr/share/cassandra
CASSANDRA_CONF=/etc/cassandra
CLASSPATH=$CASSANDRA_CONF$(printf ':%s' "$CASSANDRA_HOME"/lib/*.jar "$CASSANDRA_HOME"/*.jar):$EXTRA_CLASSPATH
JAVA=$(command -v "${JAVA_HOME:+$JAVA_HOME/bin/}java")
JVM_OPTS="$JVM_OPTS $(grep -h '^-' "$CASSANDRA_CONF/jvm-$kind.options" "$CASSANDRA_CONF/jvm17-$kind.options")"
END
  cat > usr/sbin/cassandra << 'END'
#!/bin/sh
# cassandra -p PID_FILE -H HEAP_DUMP -E ERROR_FILE
kind=server
. /usr/share/cassandra/cassandra.in.sh
. "$CASSANDRA_CONF/cassandra-env.sh"
"$JAVA" $JVM_OPTS '-XX:OnOutOfMemoryError=kill -9 %p' -Dlogback.configurationFile=logback.xml -Dcassandra.logdir=/var/log/cassandra \
  -Dcassandra.storagedir=/var/lib/cassandra "-Dcassandra-pidfile=$2" -cp "$CLASSPATH" "-XX:HeapDumpPath=$4" "-XX:ErrorFile=$6" \
  org.apache.cassandra.service.CassandraDaemon <&- &
printf %s $! > "$2"
END
  cat > usr/bin/nodetool << 'END'
#!/bin/sh
kind=clients
. /usr/share/cassandra/cassandra.in.sh
exec "$JAVA" -cp "$CLASSPATH" $JVM_OPTS -Xmx128m -Dcassandra.storagedir=/var/lib/cassandra -Dlogback.configurationFile=logback-tools.xml \
  org.apache.cassandra.tools.NodeTool "$@"
END
}

# The init script discards the server's output, succeeds before the server runs, and kills it 30 seconds after SIGTERM.
write_service() {
  cat > etc/init.d/cassandra << 'END'
#!/bin/sh
### BEGIN INIT INFO
# Provides: cassandra
# Required-Start: $remote_fs $network $named $time
# Required-Stop: $remote_fs $network $named $time
# Default-Start: 2 3 4 5
# Default-Stop: 0 1 6
### END INIT INFO
NAME=cassandra
CASSANDRA_HOME=/usr/share/cassandra
. /etc/default/$NAME
export JAVA_HOME
. /lib/lsb/init-functions
pid=/var/run/$NAME/$NAME.pid
case $1 in
  start)
    install -d -o $NAME -g $NAME /var/run/$NAME
    start-stop-daemon --start --oknodo --background --chuid $NAME --user $NAME --pidfile $pid --startas /usr/sbin/cassandra -- \
      -p $pid -H "/var/lib/$NAME/java_$(date +%s).hprof" -E "/var/lib/$NAME/hs_err_$(date +%s).log" ;;
  stop)
    start-stop-daemon --stop --quiet --user $NAME --pidfile $pid --retry TERM/30/KILL/5
    rm -f $pid ;;
  *) exit 3 ;;
esac
END
  cat > DEBIAN/postinst << 'END'
#!/bin/sh -e
verb=restart
if [ -z "$2" ]; then
  verb=start
  useradd --system --user-group --home-dir /var/lib/cassandra --shell /usr/sbin/nologin cassandra
  chown -R cassandra: /var/lib/cassandra /var/log/cassandra
fi
update-rc.d cassandra defaults
invoke-rc.d cassandra $verb
END
}
