# shellcheck shell=bash source=/dev/null
# Patroni and its etcd on the same hosts, from the inventory's host names alone.

. "$HERE/patroni/cluster.sh"
. "$HERE/patching.sh"

export UNITS=(patroni etcd) PORTS=(5432 2379) NAMES=(Patroni etcd)
# Its own package has a newer version, and that of the other cluster a newer revision.
export KEPT=postgresql-15 REVISED=etcd-server

offer_updates() { offer_revision postgresql-15 postgresql-client-15 libpq5 etcd-server; }

inventory() {
  printf '%s\n' '[patroni]' "$(hosts)" '[patroni:vars]' port=8008 package=postgresql-15 '[etcd]' "$(hosts)"
  printf '%s\n' 'patroni:' '  password: api-secret' > values.yml
}

# break_start NODE, repair_start NODE: of the server that starts last.
break_start() { on "$1" sed -i '1i broken: [' /etc/patroni/config.yml; }
repair_start() { on "$1" sed -i 1d /etc/patroni/config.yml; }
