# Like cluster.yml, with all six servers on one address, and from one `home`.
name: Redis Cluster on one host
groups:
  redis_cluster: [redis-1, redis-2, redis-3, redis-4, redis-5, redis-6]
host_ports: [PORT, BUS_PORT]
variables:
  home: $SHARED/redis
  port: $PORT
  start_command: $PRACTICE/start
  log: $HOME/redis.log
parameters:
  version: $TO
  archive: $TO_ARCHIVE
  password: it's a "pass\word" for $$5
  room: 200MiB
environment:
  REDIS_HOME: $SHARED/redis
from: 7.4.7
to: 8.6.2
software:
  7.4.7: { conda: [redis-server=7.4.7] }
  8.6.1: { conda: [redis-server=8.6.1] }
  8.6.2: { conda: [redis-server=8.6.2] }
needs:
  python3: command -v python3
  procps: command -v ps
