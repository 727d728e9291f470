# Primary, secondary and arbiter, and a delayed member without a vote. A run must accept the finding blocks-writes.
name: MongoDB
groups:
  mongodb: [mongo-1, mongo-2, mongo-3, mongo-4]
ports: [PORT]
variables:
  start_command: $PRACTICE/start
  log: mongod.log
environment:
  ROLES: member member arbiter delayed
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
timeout: 10m
