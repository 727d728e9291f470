# shellcheck shell=bash
# With host names alone, `upg rollback` undoes an upgrade whose new package doesn't start. Without the run's record, the unit and the peers show the member.

printf '%s\n' '[etcd]' "$(hosts)" '[etcd:vars]' ansible_become=true "etcdctl_options=${TLS[*]}" > inventory.ini

while_down() {
  mv .upg hidden
  JOB=rollback upg 0 plan --set "version=$2"
  says "found on $1: home=/usr/bin endpoint=https://[^ ]+ unit=etcd user=etcd \(from its unit\)"
  says "found on $1: package=etcd-server \(a guess, from its peers\)"
  mv -T hidden .upg
}

rolls_back etcd-server /usr/bin/etcd
says 'found on m.: home=/usr/bin .*\(from run '
