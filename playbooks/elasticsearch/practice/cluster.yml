name: Elasticsearch
groups:
  elasticsearch: [es-1, es-2, es-3]
ports: [HTTP_PORT, TRANSPORT_PORT]
variables:
  home: $HOME/elasticsearch
  start_command: $PRACTICE/start
  log: $HOME/elasticsearch.out
parameters:
  version: $TO
  archive: $TO_ARCHIVE
  user: admin
  password: &password it's a "pa$$s" \word
  room: 300MiB
environment:
  ADMIN_PASSWORD: *password
from: 8.17.0
to: 8.19.0
software:
  8.17.0: { maven: ["org.elasticsearch.distribution.integ-test-zip:elasticsearch:8.17.0@zip"], conda: [openjdk=21] }
  8.19.0: { maven: ["org.elasticsearch.distribution.integ-test-zip:elasticsearch:8.19.0@zip"], conda: [openjdk=21] }
needs:
  curl: command -v curl
  python3: command -v python3
  procps: command -v ps
  unzip: command -v unzip
timeout: 10m
unprivileged: true
