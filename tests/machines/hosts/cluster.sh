# shellcheck shell=bash source-path=SCRIPTDIR
# Patroni and its etcd on the same hosts, from the inventory's host names alone.

. "$HERE/patroni/cluster.sh"
. "$HERE/patching.sh"

CLUSTERS=([5432]=patroni [2379]=etcd)

inventory() {
  printf '%s\n' '[patroni]' "$(hosts)" '[etcd]' "$(hosts)"
  printf '%s\n' 'patroni:' '  password: api-secret' > values.yml
}
