# shellcheck shell=bash
# The inventory has only host names, and the API has HTTPS and a password. The four jobs find the rest, also with a member down.

printf '%s\n' '[patroni]' "$(hosts)" > inventory.ini
rm values.yml
old=$(installed m1 postgresql-15)

# No earlier run helps with the member that is down. upg can't start Patroni.
down=$(followers | sed -n 1p)
on "$down" systemctl stop patroni
upg 1 plan --set version=newest
says "$down: not responding on [0-9.]+:8008: start Patroni"
JOB=check upg 3 run
says "$down: not responding on [0-9.]+:8008: start Patroni"
rm -rf .upg

put "$down" /etc/postgresql/15/main/conf.d/broken.conf <<< 'no_such_setting = 1'
on "$down" systemctl start patroni
await 60 shows "$down" patroni 'start failed'
upg 0 plan --set version=newest
says "already down, and so first: $down"
JOB=check upg 3 run
says "$down: (start failed|starting|stopped)"
on "$down" rm /etc/postgresql/15/main/conf.d/broken.conf
await 60 is_healthy

# From here on, the API also requires a client certificate, and has another user.
for node in "${NODES[@]}"; do reconfigure "$node" 's/username: patroni/username: admin/; /^restapi:/a\  verify_client: required'; done
await 30 eval '! shows m3 patroni running'
JOB=check upg 0 run
says "$(leader) 15\.[0-9]+ \(leader\)"
upg 0 plan -v --set version=newest
says 'found on m1, m2, m3: home=/usr/lib/postgresql/15 .*package=postgresql-15'
never_says "can't (connect|check)"
upg 0 run --set version=newest
each is_upgraded postgresql-15
! grep -rE '(api|postgres|replicator)-secret|PRIVATE KEY-----' .upg || fail "a secret is in the run's files"
JOB=rollback refuses 'another major version' --set version=14.1 --set install_command=true
JOB=rollback upg 0 run --set "version=$old"
for node in "${NODES[@]}"; do expect "PostgreSQL on $node" "$(installed "$node" postgresql-15)" "$old"; done

JOB=restart upg 0 run --set 'command=touch /var/tmp/changed'
for node in "${NODES[@]}"; do
  expect "a restart of $node after the command" \
    "$(sql "$node" "select pg_postmaster_start_time() > to_timestamp($(on "$node" stat -c %Y /var/tmp/changed))")" t
done

# A copy without the installation restarts nothing.
grep -vF 'cluster.install(' "$HERE/../../playbooks/patroni/upgrade.upg" > upgrade.upg
cp "$HERE/../../playbooks/patroni/restart.upg" copy.upg
PLAYBOOK=copy.upg upg 3 run
says 'was not restarted'
