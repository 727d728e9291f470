# shellcheck shell=bash
# The inventory has only host names, and the SSH user can't read the keys. The four jobs find the rest, also for a member that is down.
# A leftover option is refused, and so is a rollback once the cluster version has risen.

printf '%s\n' '[etcd]' "$(hosts)" > inventory.ini
for node in "${NODES[@]}"; do on "$node" gpasswd -d deploy etcd; done
old=$(installed m1 etcd-server)

read -r -d '' down _ < <(followers) || true
on "$down" systemctl stop etcd
JOB=check upg 3 run
says "$down is unhealthy"
on "$down" sh -c 'echo ETCD_FORCE_NEW_CLUSTER=true >> /etc/default/etcd'
rm -r .upg
JOB=restart upg 1 plan
says "$down: the next start of etcd gets ETCD_FORCE_NEW_CLUSTER from /etc/default/etcd"

# From here on, this member has a configuration file.
put "$down" /etc/default/etcd <<< 'DAEMON_ARGS="--config-file /etc/etcd/etcd.yml"'
ip=$(address "$down")
put "$down" /etc/etcd/etcd.yml << END
name: $down
data-dir: /var/lib/etcd/default
$(printf "%s-urls: https://$ip:%s\n" listen-client 2379 advertise-client 2379 listen-peer 2380 initial-advertise-peer 2380)
$(printf '%s-transport-security:
  client-cert-auth: true
  trusted-ca-file: /etc/etcd/ca.pem
  cert-file: /etc/etcd/server.pem
  key-file: /etc/etcd/server.key\n' client peer)
END
upg 0 plan -v --set "version=${old%-*}" --set update_os=true
says 'package=etcd-server'
upg 0 run --set "version=${old%-*}"

JOB=check upg 0 run
says "$(leader) ${old%-*} \(leader\)"
JOB=rollback upg 0 run --set "version=$old"
for node in "${NODES[@]}"; do
  expect "etcd on $node" "$(installed "$node" etcd-server)" "$old"
  { on "$node" cat /etc/default/etcd; echo ETCD_LOG_LEVEL=warn; } > "$node.env"
done

# Only root can replace that file.
printf '%s\n' '[etcd:vars]' ansible_become=true >> inventory.ini
JOB=restart upg 0 run --set 'files={name}.env=/etc/default/etcd' --set 'command=touch /var/tmp/restarted'
sed -i /ansible_become/d inventory.ini
each has_started etcd 4
for node in "${NODES[@]}"; do on "$node" grep -qz ETCD_LOG_LEVEL "/proc/$(server_pid "$node")/environ" /var/tmp/restarted; done

upg 0 run --set version=newest --approve finalize
each is_upgraded etcd-server
JOB=rollback refuses 'can then no longer join' --set "version=$old"

require_login
echo 'password: wrong-secret' > values.yml
JOB=check upg 3 run
says 'etcd refuses the login'
echo 'password: root-secret' > values.yml
JOB=check upg 0 run
JOB=restart upg 0 plan
