# shellcheck shell=bash
# `upg rollback` undoes a file with which a Sentinel exits, and a certificate that breaks both a server and its redis-cli. It spares a Sentinel
# that the run has not reached.

host_names_only
printf '%s\n' '[all:vars]' ansible_become=true >> inventory.ini
read -r -d '' member _ < <(followers) || true
{ on "$member" cat /etc/redis/sentinel.conf; echo 'dir /missing'; } > sentinel.conf

# With a command, the file isn't tried beforehand.
JOB=restart upg 3 run --limit "$member" --set files=sentinel.conf=/etc/redis/sentinel.conf --set command=true --set heal_timeout=1m
upg 0 rollback --yes
says 'restored /etc/redis/sentinel.conf'
expect "the bad line" "$(on "$member" sed -n '/^dir .missing/p' /etc/redis/sentinel.conf)" ''

echo broken > server.pem
broken=(--limit "$member" --set files=server.pem=/etc/redis/tls/server.pem --set command=true --set heal_timeout=1m --accept unusable-certificate=test)
JOB=restart upg 3 run "${broken[@]}"
upg 0 rollback --yes
on "$member" grep -q CERTIFICATE /etc/redis/tls/server.pem
never_says 'stop Sentinel'

# The rollback ends in a hook, and has sent nothing to the Sentinel.
touch open
JOB=restart upg 3 run "${broken[@]}" --set "after_each_local=test -e $PWD/open"
rm open
upg 3 rollback --yes
never_says 'Sentinel may be down'
upg 0 resume --set "skip_hooks=after_each_local:$member" --accept-changes
