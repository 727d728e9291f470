name: PostgreSQL with Patroni
groups:
  patroni: [pg-1, pg-2, pg-3]
ports: [API_PORT, SQL_PORT, DCS_PORT, DCS_PEER_PORT]
variables:
  home: $HOME/postgresql
  port: $API_PORT
parameters:
  version: $TO
  archive: $TO_ARCHIVE
environment:
  PGUSER: postgres
from: 15.17
to: 15.18
software:
  15.17: { conda: [postgresql=15.17, etcd=3.4.16] }
  15.18: { conda: [postgresql=15.18] }
needs:
  patroni: command -v patroni
  python3-etcd: /usr/bin/python3 -c 'import etcd'
  python3-psycopg2: /usr/bin/python3 -c 'import psycopg2'
unprivileged: true
