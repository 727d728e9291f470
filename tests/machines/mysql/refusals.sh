# shellcheck shell=bash
# What a start would fail on is found while all members are up, and a wait that can't end fails with MySQL's reason.

before=$(processes)
on m1 systemd-run --quiet --unit forgotten --setenv MYSQL_PWD=app-secret sh -c \
  "{ echo 'BEGIN; SELECT COUNT(*) FROM app.ledger;'; sleep infinity; } | mysql --user=app --socket=$(socket m1)"

# Only the instance of the template unit reads this group.
printf '%s\n' '[mysqld@shop]' 'query_cache_size = 0' | put m3 /etc/mysql/conf.d/old.cnf
upg 3 run --set version=newest --limit m3
says "m3: mysqld for 8.4.2 rejects its configuration: .*unknown variable 'query_cache_size=0'"
upg 0 abort --yes
on m3 rm /etc/mysql/conf.d/old.cnf

sql m3 'RESET PERSIST group_replication_recovery_get_public_key; SET GLOBAL max_connections = 99'
JOB=restart refuses 'm3: a restart would reset group_replication_recovery_get_public_key' --limit m3
says 'set on m3 only until its restart: max_connections=99'
expect "the servers' processes" "$(processes)" "$before"

# The donors forget the login, as they do at a restart.
each sql 'FLUSH LOCAL PRIVILEGES'
JOB=restart upg 3 run --limit m3 --accept unsaved-setting=test --set heal_timeout=3m
says "m3 was started, but can't recover: its state is RECOVERING, with error 2061"
sql m3 'SET PERSIST group_replication_recovery_get_public_key=ON; STOP GROUP_REPLICATION; START GROUP_REPLICATION'
upg 0 resume

JOB=restart upg 3 run --limit m1 --set heal_timeout=3m
says 'm1 stays the primary, because the switch would wait for an open transaction: connection [0-9]+ of app@localhost'
sql m1 "$(tr -s '\n ' ' ' < screen | grep -oE 'KILL [0-9]+' | sed -n 1p)"
upg 0 resume
[[ $(leader) != m1 ]] || fail "m1 is still the primary"

sql m1 'SELECT group_replication_switch_to_multi_primary_mode()'
refuses 'm1, m2, m3: is in multi-primary mode.*\[multi-primary]' --set version=newest
