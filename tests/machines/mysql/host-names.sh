# shellcheck shell=bash
# The four jobs with only host names and root's password.

JOB=check upg 0 run
says 'm1 8.4.0 \(leader\)'
upg 0 plan -v --set version=newest
says 'home=/usr .*package=mysql-community-server'
says 'socket=/var/run/mysqld/shop.sock .*unit=mysql@shop'
never_says "can't (read|list)|guess"

rolls_back mysql-community-server /usr/sbin/mysqld --set heal_timeout=3m
each on rm -f /etc/apt/apt.conf.d/99break

upg 0 run --set version=newest --set heal_timeout=3m
never_says "can't try"
each is_upgraded mysql-community-server

primary=$(leader)
printf '%s\n' '[mysqld]' 'max_connections = 77' > limits.cnf
# Only root can write that file.
printf '%s\n' '[all:vars]' ansible_become=true >> inventory.ini
JOB=restart upg 0 run --limit "$primary" --set files=limits.cnf=/etc/mysql/conf.d/limits.cnf --set heal_timeout=3m
never_says "can't try"
expect "max_connections on $primary" "$(sql "$primary" 'SELECT @@max_connections')" 77
! grep -rE '(root|recovery)-secret' .upg || fail "a secret is in the run's files"
