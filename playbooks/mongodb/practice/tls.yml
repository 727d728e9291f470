# Members that require TLS and a client certificate.
name: MongoDB
groups:
  mongodb: [mongo-1, mongo-2, mongo-3]
ports: [PORT]
variables:
  start_command: $PRACTICE/start
  log: mongod.log
environment:
  TLS: required
parameters:
  version: $TO
  archive: $TO_ARCHIVE
  room: 200MiB
  user: upg
  password: it's a "$$ecret" \ 1
from: 7.0.34
to: 8.0.23
software:
  7.0.34: { conda: [mongodb=7.0.34] }
  8.0.23: { conda: [mongodb=8.0.23] }
needs:
  python3: test -x /usr/bin/python3
  procps: command -v ps
  openssl: command -v openssl
timeout: 10m
