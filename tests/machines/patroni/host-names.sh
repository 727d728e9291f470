# shellcheck shell=bash
# The inventory has only host names and credentials. The four jobs find the rest.

printf '%s\n' '[patroni]' "$(hosts)" '[patroni:vars]' ansible_become=true > inventory.ini
echo 'ca: ca.pem' > values.yml
old=$(installed m1 postgresql-15)

JOB=check upg 0 run
says "$(leader) 15\.[0-9]+ \(leader\)"
echo 'password: api-secret' >> values.yml
upg 0 plan --set version=newest
says 'found on m1, m2, m3: home=/usr/lib/postgresql/15 .*package=postgresql-15'
upg 0 run --set version=newest
each is_upgraded postgresql-15
JOB=rollback refuses 'another major version' --set version=14.1 --set install_command=true
JOB=rollback upg 0 run --set "version=$old"
for node in "${NODES[@]}"; do expect "PostgreSQL on $node" "$(installed "$node" postgresql-15)" "$old"; done

JOB=restart upg 0 run --set 'command=touch /var/tmp/changed'
for node in "${NODES[@]}"; do
  expect "a restart of $node after the command" \
    "$(sql "$node" "select pg_postmaster_start_time() > to_timestamp($(on "$node" stat -c %Y /var/tmp/changed))")" t
done

# A copy without the installation, which checks that the cluster can spare the member, restarts nothing.
grep -v 'step "apply the changes"' "$HERE/../../playbooks/patroni/restart.upg" > copy.upg
PLAYBOOK=copy.upg upg 3 run
says 'was not restarted'
