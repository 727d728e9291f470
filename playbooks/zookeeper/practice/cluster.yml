name: zookeeper
groups:
  zookeeper: [zk-1, zk-2, zk-3]
ports: [CLIENT_PORT, QUORUM_PORT, ELECTION_PORT]
variables:
  port: $CLIENT_PORT
  start_command: $PRACTICE/start
parameters:
  version: $TO
  archive: $TO_ARCHIVE
  room: 200MiB
environment:
  SMALL_JVM: -Xmx128m -XX:+UseSerialGC -XX:TieredStopAtLevel=1
from: 3.8.4
to: 3.9.3
# The server needs two libraries that its POM marks as provided.
software:
  3.8.4:
    maven:
      - org.apache.zookeeper:zookeeper:3.8.4
      - io.dropwizard.metrics:metrics-core:4.1.12.1
      - org.xerial.snappy:snappy-java:1.1.10.5
  3.9.3:
    maven:
      - org.apache.zookeeper:zookeeper:3.9.3
      - io.dropwizard.metrics:metrics-core:4.1.12.1
      - org.xerial.snappy:snappy-java:1.1.10.5
needs:
  default-jdk-headless: command -v javac
  procps: command -v ps
