# shellcheck shell=bash
# A team's copy of the playbook lacks a step. That is refused or made up for, and is no outage.

cp "$HERE/../../playbooks/etcd/restart.upg" copy.upg
without() { grep -v "step \"$1\"" "$HERE/../../playbooks/etcd/upgrade.upg" | grep -v @rollback > upgrade.upg; }
before=$(processes)

without stop
PLAYBOOK=copy.upg upg 3 run --set command=true
says 'is running, so nothing was installed: stop it first'
expect "the servers' processes" "$(processes)" "$before"

without 'move the leader'
PLAYBOOK=copy.upg upg 0 run
each has_started etcd 2

first=$(followers | sed -n 1p)
without start
PLAYBOOK=copy.upg upg 3 run
on "$first" systemctl start etcd
has_started "$first" etcd 3
