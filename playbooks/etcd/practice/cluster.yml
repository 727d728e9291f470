name: etcd
groups:
  etcd: [etcd-1, etcd-2, etcd-3]
ports: [CLIENT_PORT, PEER_PORT]
variables:
  port: $CLIENT_PORT
  start_command: $PRACTICE/start
  log: etcd.log
parameters:
  version: $TO
  archive: $TO_ARCHIVE
  room: 200MiB
from: 3.4.23
to: 3.5.16
software:
  3.4.23: { apt: [etcd-server, etcd-client], debian: bookworm }
  3.5.16: { apt: [etcd-server, etcd-client], debian: trixie }
needs:
  python3: command -v python3
  procps: command -v ps
