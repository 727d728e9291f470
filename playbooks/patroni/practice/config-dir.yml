name: PostgreSQL with Patroni, two major versions, and directories for the configuration and the WAL
groups:
  patroni: [pg-1, pg-2, pg-3]
ports: [SQL_PORT, DCS_PORT, DCS_PEER_PORT]
host_ports: [API_PORT]
variables:
  port: $API_PORT
  config: $HOME/patroni.yml
  start_command: $PRACTICE/start-patroni
parameters:
  version: $TO
  password: &password it's "only" $$practice
environment:
  API_PASSWORD: *password
  MAJOR_UPGRADE: "true"
  CONFIG_DIR: $HOME/etc/14/main
  WAL_DIR: $HOME/wal
from: 14.23
to: 15.18
software:
  14.23: { conda: [postgresql=14.23, etcd=3.4.16] }
  15.18: { conda: [postgresql=15.18] }
needs:
  patroni: command -v patroni
  python3-etcd: /usr/bin/python3 -c 'import etcd'
  python3-psycopg2: /usr/bin/python3 -c 'import psycopg2'
unprivileged: true
