# Three shards. The odd hosts start as primaries, and each is followed by its replica.
name: Redis Cluster
groups:
  redis_cluster: [redis-1, redis-2, redis-3, redis-4, redis-5, redis-6]
ports: [PORT, BUS_PORT]
variables:
  start_command: $PRACTICE/start
  log: redis.log
parameters:
  version: $TO
  archive: $TO_ARCHIVE
  password: it's a "pass\word" for $$5
  room: 200MiB
environment:
  REDIS_HOME: $HOME
from: 7.4.7
to: 8.6.2
software:
  7.4.7: { conda: [redis-server=7.4.7] }
  8.6.1: { conda: [redis-server=8.6.1] }
  8.6.2: { conda: [redis-server=8.6.2] }
  valkey-9.0.3: { conda: [valkey-server=9.0.3] }
  valkey-9.1.0: { conda: [valkey-server=9.1.0] }
needs:
  python3: command -v python3
  procps: command -v ps
