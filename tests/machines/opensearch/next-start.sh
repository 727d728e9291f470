# shellcheck shell=bash
# What a restart would fail on is refused while all nodes are up, and a replica that can't return ends the wait.

config=/etc/opensearch/opensearch.yml
on m1 sed -i 's/name: machines/name: other/' $config
on m2 sed -i 's,^path.data: .*,path.data: /srv/empty,' $config
JOB=restart refuses 'm1: runs with cluster.name machines, but its next start gets other'
says 'm2: runs with path.data /var/lib/opensearch, but its next start gets /srv/empty'
on m1 sed -i 's/name: other/name: machines/' $config
on m2 sed -i 's,/srv/empty,/var/lib/opensearch,' $config

on m1 chown root: /etc/opensearch/opensearch.keystore
JOB=restart refuses "opensearch.keystore, which the user opensearch can't read"
on m1 chown opensearch: /etc/opensearch/opensearch.keystore

on m1 sed -i '1i node.processors: 2' $config
JOB=restart refuses "rejects $config: Duplicate field 'node.processors'"
on m1 sed -i 1d $config

# A copy stays on an excluded node for as long as no other can take it.
request m1 '/everywhere?wait_for_active_shards=all' -X PUT -d '{"settings": {"number_of_replicas": 2}}'
request m1 /everywhere/_settings -X PUT -d '{"index.routing.allocation.exclude._name": "m2"}'
JOB=restart upg 3 run --limit m2 --set heal_timeout=4m
says "m2 was started, but can't recover: no node may take a replica of everywhere.*Remove that filter"
request m1 /everywhere/_settings -X PUT -d '{"index.routing.allocation.exclude._name": null}'
upg 0 resume
