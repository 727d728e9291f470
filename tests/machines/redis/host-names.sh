# shellcheck shell=bash
# The inventory has only host names, and the only parameter is the servers' password. The four jobs find the rest, also with a member down.

host_names_only
# Only the servers' own user can read their files and keys.
each on gpasswd -d deploy redis > /dev/null
old=$(installed m1 redis-server)

# No earlier run has seen m3.
on m3 systemctl stop redis-server redis-sentinel
upg 0 plan --set version=newest
says 'm3.*cli_options=--tls .*from its unit'
says 'already down, and so first: m3'
JOB=check upg 3 run
says 'm3 is not ready: .*Connection refused'
on m3 systemctl start redis-server redis-sentinel
await 60 is_healthy

JOB=check upg 3 run --set password=wrong-secret
says 'Redis refuses the login .*login-refused'
never_says 'not responding'
JOB=check upg 0 run
says "logging in as admin.*m1 [0-9.]+ \(primary\)"
upg 0 plan -v --set version=newest
says 'home=/usr .*unit=redis-server .*package=redis-server .*sentinel_unit=redis-sentinel .*sentinel_package=redis-sentinel'
says 'cli_options=--tls --cacert /etc/redis/tls/ca.pem --cert /etc/redis/tls/server.pem --key /etc/redis/tls/server.key'

on m3 systemctl stop redis-server redis-sentinel
upg 0 run --set version=newest
says 'longest write pause'
each is_upgraded redis-server
JOB=rollback upg 0 run --set "version=$old"
for node in "${NODES[@]}"; do expect "Redis on $node" "$(installed "$node" redis-server)" "$old"; done

printf '%s\n' '[all:vars]' ansible_become=true >> inventory.ini
echo new > note
JOB=restart upg 0 run --set files=note=/etc/redis/note,note=/etc/redis/sentinel.note --set 'command=echo ran >> /var/tmp/restarted' \
  --set 'undo_command=rm -f /var/tmp/restarted'
has_started m1 redis-server 4
has_started m1 redis-sentinel 4
for node in "${NODES[@]}"; do
  expect "the files on $node" "$(on "$node" cat /etc/redis/note /etc/redis/sentinel.note /var/tmp/restarted | xargs)" 'new new ran'
done
upg 0 rollback --yes
for node in "${NODES[@]}"; do expect "what is left on $node" "$(on "$node" find /etc/redis /var/tmp -name '*note' -o -name restarted)" ''; done

# In a copy without the failover step, the stop fails over.
grep -vF 'step "fail over"' "$HERE/../../playbooks/redis/upgrade.upg" > upgrade.upg
cp "$HERE/../../playbooks/redis/restart.upg" copy.upg
primary=$(leader)
PLAYBOOK=copy.upg upg 0 run --limit "$primary"
[ "$(leader)" != "$primary" ] || fail "$primary is still the primary"
