# shellcheck shell=bash
# A restart installs a broken certificate. The member stays out of the load balancer until `upg rollback` has restored the old one.

printf '%s\n' '[etcd]' "$(hosts)" '[etcd:vars]' ansible_become=true > inventory.ini
read -r -d '' member _ < <(followers) || true
certificate() { on "$member" sh -c 'stat -c "%U %G %a" /etc/etcd/server.pem; sha256sum /etc/etcd/server.pem'; }
before=$(certificate)
echo broken > server.pem

JOB=restart upg 3 run --limit "$member" --set files=server.pem=/etc/etcd/server.pem --set heal_timeout=1m \
  --set "before_each_local=touch drained-\$NODE" --set "after_each_local=rm -f drained-\$NODE"
says "returns $member to the files before the run"
[ -e "drained-$member" ] || fail "$member is back in the load balancer"

upg 0 rollback --yes
expect "the certificate" "$(certificate)" "$before"
[ ! -e "drained-$member" ] || fail "$member is still drained"
