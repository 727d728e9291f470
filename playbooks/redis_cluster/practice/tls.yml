# Like cluster.yml, with mutual TLS for clients, replication and the cluster bus.
name: Redis Cluster with TLS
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
  TLS: $SHARED/tls.pem
from: 7.4.7
to: 8.6.2
software:
  7.4.7: { conda: [redis-server=7.4.7] }
  8.6.2: { conda: [redis-server=8.6.2] }
needs:
  python3: command -v python3
  procps: command -v ps
  openssl: command -v openssl
