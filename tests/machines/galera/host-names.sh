# shellcheck shell=bash
# The four jobs with only host names: first as root by unix_socket, then with a password. m1 runs with --wsrep-new-cluster.

JOB=check upg 0 run
says 'm1 10\.11\.[0-9]+, m2'
upg 0 plan -v --set version=newest
says 'home=/usr .*socket=/run/mysqld/mysqld.sock .*unit=mariadb .*package=mariadb-server'
never_says "can't (read|list)|guess"

JOB=check upg 3 run --set user=admin --set password=wrong-secret
says 'Access denied .*login-refused'
printf '%s\n' 'user: admin' 'password: admin-secret' > values.yml
echo admin-secret > secret
while sleep 0.2; do grep -lsaFf secret /proc/[0-9]*/cmdline || true; done > exposed &
watcher=$!

rolls_back mariadb-server /usr/sbin/mariadbd
each on rm -f /etc/apt/apt.conf.d/99break

# m2 is down, and the data directory of m3 says that its system tables are of 10.6. Debian's own mariadb-upgrade is switched off there.
on m2 systemctl stop mariadb
override m3 mariadb ExecStartPost=
put m3 /var/lib/mysql/mysql_upgrade_info -o mysql <<< 10.6.5-MariaDB
upg 0 run --set version=newest
says 'already down, and so first: m2'
never_says "can't try"
each is_upgraded mariadb-server
expect "the system tables of m3" "$(on m3 cut -d . -f 1,2 /var/lib/mysql/mysql_upgrade_info)" 10.11

printf '%s\n' '[mariadbd]' 'max_connections = 77' > limits.cnf
# Only root can write that file.
printf '%s\n' '[all:vars]' ansible_become=true >> inventory.ini
JOB=restart upg 0 run --limit m1 --set files=limits.cnf=/etc/mysql/conf.d/limits.cnf
never_says "can't try"
expect "max_connections on m1" "$(sql m1 'SELECT @@max_connections')" 77

kill "$watcher"
expect "the processes with the password" "$(< exposed)" ''
! grep -rE '(admin|transfer)-secret' .upg || fail "a secret is in the run's files"
