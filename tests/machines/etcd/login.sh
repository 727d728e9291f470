# shellcheck shell=bash
# With host names alone, a login, and keys that the SSH user can't read: a patch upgrade fails to start and is rolled back, then succeeds.
# A restart is refused for a missing key, and runs once that is corrected.

printf '%s\n' '[etcd]' "$(hosts)" > inventory.ini
each on gpasswd -d deploy etcd
require_login
echo 'password: root-secret' > values.yml
# etcd doesn't support a rolling upgrade to 3.5 with a login.
for node in "${NODES[@]}"; do
  printf '%s\n' 'Package: etcd-*' 'Pin: version 3.5.*' 'Pin-Priority: -1' | put "$node" /etc/apt/preferences.d/etcd
done

JOB=check upg 0 run
rolls_back etcd-server /usr/bin/etcd
each on rm -f /etc/apt/apt.conf.d/99break

upg 0 run --set version=newest
for node in "${NODES[@]}"; do
  [[ $(installed "$node" etcd-server) == 3.4.*+test1 ]] || fail "$node doesn't have the update"
  ! runs_replaced_files "$node" || fail "$node runs the old etcd"
done

last=$(leader)
before=$(processes "$last")
on "$last" sed -i s/server.key/missing.key/ /etc/default/etcd
JOB=restart refuses '/etc/etcd/missing.key, which is missing' --limit "$last"
on "$last" sed -i s/missing.key/server.key/ /etc/default/etcd
JOB=restart upg 0 run --limit "$last"
[[ $(processes "$last") != "$before" ]] || fail "$last wasn't restarted"
