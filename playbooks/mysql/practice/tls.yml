# Every connection requires TLS, and upg connects over TCP with a client certificate. The members rejoin by themselves, as in an InnoDB Cluster.
name: MySQL
groups:
  mysql: [db-1, db-2, db-3]
host_ports: [SQL_PORT]
environment:
  SHAPE: tls
  ADMIN_PASSWORD: it's "only" $$practice\n
variables:
  start_command: $PRACTICE/start-mysqld
  log: error.log
  address: 127.0.0.1
  mysql_options: --ssl-mode=VERIFY_CA --ssl-ca=data/ca.pem --ssl-cert=data/client-cert.pem --ssl-key=data/client-key.pem
parameters:
  version: $TO
  archive: $TO_ARCHIVE
  user: admin
  password: it's "only" $$practice\n
  room: 200MiB
from: 8.0.33
to: 8.4.2
software:
  8.0.33: { conda: [mysql-server=8.0.33, mysql-client=8.0.33] }
  8.4.0: { conda: [mysql-server=8.4.0, mysql-client=8.4.0] }
  8.4.2: { conda: [mysql-server=8.4.2, mysql-client=8.4.2] }
needs:
  procps: command -v pgrep
  util-linux: command -v flock
timeout: 15m
