name: OpenSearch
groups:
  opensearch: [os-1, os-2, os-3]
ports: [HTTP_PORT, PROXY_PORT, TRANSPORT_PORT]
variables:
  home: $HOME/opensearch
  start_command: $PRACTICE/start
parameters:
  version: $TO
  archive: $TO_ARCHIVE
  carry: config/opensearch.yml,config/opensearch.keystore,config/jvm.options.d
  password: &password it's a "pa$$s" \word
  room: 300MiB
environment:
  PROXY_PASSWORD: *password
from: 2.19.1
to: 3.5.0
software:
  2.19.1: { conda: [opensearch=2.19.1, openjdk=21] }
  3.5.0: { conda: [opensearch=3.5.0, openjdk=21] }
needs:
  curl: command -v curl
  python3: command -v python3
  procps: command -v ps
timeout: 10m
unprivileged: true
