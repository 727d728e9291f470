# Three config servers, two shards of three members, and two mongos. `SETS` has each host's replica set.
name: MongoDB
groups:
  mongodb: [config-1, config-2, config-3, a-1, a-2, a-3, b-1, b-2, b-3, mongos-1, mongos-2]
ports: [PORT]
variables:
  start_command: $PRACTICE/start
  log: mongod.log
environment:
  SETS: cfg cfg cfg a a a b b b mongos mongos
parameters:
  version: $TO
  archive: $TO_ARCHIVE
  room: 200MiB
  user: upg
  shard_user: upg-shard
  password: it's a "$$ecret" \ 1
from: 7.0.34
to: 8.0.23
software:
  6.0.12: { conda: [mongodb=6.0.12] }
  6.0.16: { conda: [mongodb=6.0.16] }
  7.0.34: { conda: [mongodb=7.0.34] }
  8.0.23: { conda: [mongodb=8.0.23] }
needs:
  python3: test -x /usr/bin/python3
  procps: command -v ps
timeout: 10m
