name: Cassandra
groups:
  cassandra: [cassandra-1, cassandra-2, cassandra-3]
ports: [STORAGE_PORT, CQL_PORT]
host_ports: [JMX_PORT]
variables:
  home: $HOME/cassandra
  jmx_port: $JMX_PORT
  start_command: $PRACTICE/start
environment:
  # The scripts use the `java` that `install` puts on PATH. This machine's JAVA_HOME may name the newer JDK that upg runs on.
  JAVA_HOME: ""
parameters:
  version: $TO
  archive: $TO_ARCHIVE
from: 4.1.7
to: 5.0.2
software:
  4.1.7: { maven: ["org.apache.cassandra:cassandra-all:4.1.7"] }
  5.0.2: { maven: ["org.apache.cassandra:cassandra-all:5.0.2"] }
  5.0.3: { maven: ["org.apache.cassandra:cassandra-all:5.0.3"] }
needs:
  openjdk-17-jdk-headless: for javac in javac /usr/lib/jvm/*/bin/javac; do "$javac" -version; done | grep -Eq '^javac (11|17)\b'
  bash: command -v bash
  python3: command -v python3
timeout: 10m
