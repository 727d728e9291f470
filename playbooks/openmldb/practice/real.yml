name: OpenMLDB
groups:
  nameserver: [nameserver-1, nameserver-2]
  tablet: [tablet-1, tablet-2, tablet-3]
ports: [ZOOKEEPER_PORT]
host_ports: [PORT]
variables:
  home: $HOME/openmldb
  endpoint: $ADDRESS:$PORT
parameters:
  version: $TO
  archive: $TO_ARCHIVE
  room: 200MiB
environment:
  # Of the table in memory. The one on disk has two.
  PARTITIONS: 4
archives: true
downloads:
  # The server needs two libraries that its POM marks as provided.
  zookeeper:
    maven:
      - org.apache.zookeeper:zookeeper:3.9.6
      - io.dropwizard.metrics:metrics-core:4.2.40
      - org.xerial.snappy:snappy-java:1.1.10.12
needs:
  curl: command -v curl
  default-jre-headless: command -v java
  procps: command -v pgrep
  python3: command -v python3
