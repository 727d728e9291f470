# shellcheck shell=bash
# With host names alone, the major upgrade from Debian's 15 to conda-forge's 16. First the seed picks a fault in the pause, and the run is rolled
# back. Then it succeeds while PgBouncer holds its clients. The kept standby survives a reboot, and a failover works before the finalizing.

export IS_ROLLING='' JOB=major-upgrade
set_up_major_upgrade

refuses old-patroni --set version=16
says old-replica-method
refuses old-archive "${ACCEPTED[@]:0:8}"

faults=(kill power) steps=('stop all' pg_upgrade)
rolls_back_after "${faults[SEED % 2]}" "${steps[SEED / 2 % 2]}"

for node in "${NODES[@]}"; do
  printf '%s\n' '[databases]' "postgres = host=$(address "$PRIMARY") user=postgres password=postgres-secret" '[pgbouncer]' \
    'listen_port = 6432' 'unix_socket_dir = /var/run/postgresql' 'auth_type = any' 'pool_mode = transaction' |
    put "$node" /etc/pgbouncer/pgbouncer.ini
  put "$node" /usr/local/bin/pooler -m 755 << 'END'
#!/bin/sh
sudo -u postgres /usr/lib/postgresql/15/bin/psql -p 6432 -U pgbouncer pgbouncer -c "$1" 2>&1 | grep -E "^$1|already|not paused"
END
  on "$node" systemctl start pgbouncer
done
on "$CANDIDATE" /usr/sbin/runuser -u postgres -- env -C / sh -c '
  until [ -e /tmp/enough ]; do /usr/lib/postgresql/15/bin/psql -p 6432 -c "insert into pooled values (1)"; sleep 0.2; done' > pooled 2>&1 &
client=$!
upg 0 run "${ACCEPTED[@]}" "${OWN_ARCHIVE[@]}" --set 'before_each=pooler PAUSE' --set 'after_each=pooler RESUME'
says "$RESERVE is stopped on PostgreSQL 15"
on "$CANDIDATE" touch /tmp/enough
wait "$client"
expect "the errors of the pooler's client" "$(grep -vx 'INSERT 0 1' pooled || true)" ''

lose_power "$RESERVE"
await 120 has_booted "$RESERVE"
expect "the kept standby's Patroni" "$(on "$RESERVE" systemctl show --value --property ActiveState patroni)" inactive
expect 'the physical slots' "$(sql "$PRIMARY" "select string_agg(slot_name, ' ') from pg_replication_slots where slot_type = 'physical'")" "$CANDIDATE"
JOB=check upg 3 run
says "a major upgrade has stopped Patroni on $RESERVE"
never_says 'start Patroni|start it'
fails_over "$CANDIDATE"

# Without its directory, the archive fails.
on "$CANDIDATE" mv /srv/archive/16 /srv/archive/aside
JOB=major-finalize upg 3 run --yes
says 'no record of a base backup.*the old data was not removed.*archiving-fails'
on "$CANDIDATE" mv /srv/archive/aside /srv/archive/16
upg 0 resume --yes
each has_only 16
passes_amcheck
for node in "${NODES[@]}"; do
  expect "the version and the rows of $node" "$(sql "$node" "select current_setting('server_version'), sum(n) from pooled")" "16.14|$(wc -l < pooled)"
done
