# Three brokers and three dedicated controllers, with SASL and ACLs. The playbook's user has only the rights that it needs.
name: Kafka with SASL
groups:
  kafka: [broker-1, broker-2, broker-3, controller-1, controller-2, controller-3]
  controllers: [controller-1, controller-2, controller-3]
ports: [BROKER_PORT]
variables:
  home: $HOME/kafka
  port: $BROKER_PORT
  client_config: $SHARED/upg.properties
parameters:
  version: $TO
  archive: $TO_ARCHIVE
  changes: $PRACTICE/changes.properties
environment:
  SASL: "yes"
  KAFKA_HEAP_OPTS: -Xmx256m
  KAFKA_JVM_PERFORMANCE_OPTS: -XX:+UseSerialGC -XX:TieredStopAtLevel=1 -XX:-UsePerfData -XX:+UnlockDiagnosticVMOptions -XX:-PrintWarnings -XX:-BytecodeVerificationRemote
from: 3.9.1
to: 4.1.0
software:
  3.9.1:
    maven: ["org.apache.kafka:kafka_2.13:3.9.1", "org.apache.kafka:kafka-tools:3.9.1", "org.slf4j:slf4j-simple:1.7.36"]
  4.1.0:
    maven: ["org.apache.kafka:kafka_2.13:4.1.0", "org.apache.kafka:kafka-tools:4.1.0", "org.slf4j:slf4j-simple:1.7.36"]
needs:
  default-jdk-headless: javac --release 17 -version
  bash: command -v bash
  python3: command -v python3
