# shellcheck shell=bash
# What a stop would make unavailable, and what a start would fail on, is found while all nodes are up. Then a node's API gets TLS, and a node is down.

declare_queue m2 orders '"x-queue-type": "classic"'
declare_queue m3 audit '"x-queue-type": "stream", "x-initial-cluster-size": 1'
put m1 /etc/rabbitmq/rabbitmq-env.conf <<< "$(on m1 cat /etc/rabbitmq/rabbitmq-env.conf; echo NODENAME=bunny)"
# The running node reads its own version from the directory of its release, so the new one needs another.
put m2 /usr/lib/erlang/releases/28/OTP_VERSION <<< 28.1
refuses "m2: has classic queues.*'orders'" --set "version=$NEW"
says "m3: has quorum queues or streams with fewer than three replicas.*'audit'"
says 'm1: runs as rabbit@m1, but its next start would be named after bunny@m1'
says "m2: RabbitMQ $NEW needs Erlang 26.2 to 27, but would start with 28.1"
on m1 sed -i /NODENAME/d /etc/rabbitmq/rabbitmq-env.conf
on m2 rm -r /usr/lib/erlang/releases/28

# The stream with one replica holds up neither the last check nor the health check.
put_certificates m3 /etc/rabbitmq/tls rabbitmq
printf 'management.ssl.%s\n' 'port = 15671' {cacertfile=ca.pem,certfile=server.pem,keyfile=server.key} |
  sed 's,file=,file = /etc/rabbitmq/tls/,' | put m3 /etc/rabbitmq/conf.d/tls.conf
put m3 /etc/rabbitmq/conf.d/plain.conf <<< 'management.tcp.port = 15672'
JOB=restart upg 0 run --limit m3 --accept low-replication=test

JOB=check with_inventory '/^m3/s/$/ port=15671 tls=true/' upg 0 run --set ca=ca.pem
JOB=restart with_inventory '/^m3/s/$/ port=15671 tls=true/' refuses 'm3: .*cannot-connect' --set ca=other-ca.pem

on m2 rabbitmq-upgrade drain
JOB=restart upg 1 plan
says 'rabbit@m2 is in maintenance mode'

# Only its unit and files are left to find it by.
on m2 systemctl stop rabbitmq-server
rm -r .upg
JOB=restart upg 0 run --limit m2
says 'already down, and so first: m2'

# With its one replica, the stream would fail the last health check.
api m3 queues/%2F/audit -X DELETE
