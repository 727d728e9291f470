# shellcheck shell=bash
# The inventory has three host names for six servers, and the only parameter is the password.

JOB=check upg 0 run
says 'm1-7000 [0-9.]+ \(leader\), m1-7001 .* m3-7001'
upg 0 plan --set version=newest --limit m1
says 'unit=redis-server@7000 .*config=/etc/redis/redis-7000.conf'
never_says guess

rolls_back redis-server /usr/bin/redis-check-rdb
each on rm -f /etc/apt/apt.conf.d/99break

# apt has now replaced the program under a running primary, and no earlier run is left to show that server.
has_last_checks
rm -r .upg
runs_replaced_files m1 7000
upg 0 run --set version=newest
never_says 'from its peers'
for port in "${PORTS[@]}"; do each is_upgraded redis-server "$port"; done

others=$(processes m2 m3)
before=$(processes m1)
JOB=restart upg 0 run --limit m1-7000
expect "the other servers' processes" "$(processes m2 m3)" "$others"
[[ $(processes m1) != "$before" ]] || fail 'm1 was not restarted'
