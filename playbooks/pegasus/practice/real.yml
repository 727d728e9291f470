name: Pegasus
groups:
  meta: [meta-1, meta-2, meta-3]
  replica: [replica-1, replica-2, replica-3, replica-4, replica-5]
  collector: [collector-1]
ports: [ZOOKEEPER_PORT]
# A server listens on all addresses, so each needs its own port.
host_ports: [PORT]
variables:
  home: $HOME/server
  port: $PORT
parameters:
  version: $TO
  archive: $TO_ARCHIVE
archives: true
tools: pegasus-tools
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
