# shellcheck shell=bash
# The inventory has only host names. upg finds the init script, the package and the JMX login, which the SSH user can't read.

JOB=check upg 0 run
upg 0 plan -v --set version=newest
says 'home=/usr/share/cassandra .*nodetool -u operator -pwf /etc/cassandra/jmxremote.password.* unit=cassandra package=cassandra'

# The first node fails, because each start is slow.
SEED=0 rolls_back cassandra /usr/sbin/cassandra --set heal_timeout=4m
on m1 rm /etc/apt/apt.conf.d/99break

upg 0 run --set version=newest --set heal_timeout=4m
never_says "can't"
each is_upgraded cassandra
JOB=restart upg 0 run --limit m2 --set heal_timeout=4m
has_started m2 cassandra 3
! grep -r jmx-secret .upg || fail "the JMX password has left the node"
