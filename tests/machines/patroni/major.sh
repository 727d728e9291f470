# shellcheck shell=bash
# With host names alone, the major upgrade from Debian's 15 to conda-forge's 16, with a tablespace and a linked pg_wal. First it is killed in
# the pause, and rolled back after a standby's reboot. Then it succeeds while PgBouncer holds its clients.

export IS_ROLLING='' JOB=major-upgrade
printf '%s\n' '[patroni]' "$(hosts)" > inventory.ini
echo 'password: api-secret' > values.yml

for node in $(followers; leader); do
  on "$node" systemctl stop patroni
  on "$node" install -d -o postgres /srv/wal /srv/fast
  on "$node" mv /var/lib/postgresql/15/main/pg_wal /srv/wal/15
  on "$node" ln -s /srv/wal/15 /var/lib/postgresql/15/main/pg_wal
  on "$node" systemctl start patroni
  await 90 is_healthy
done
primary=$(leader)
standby=$(followers | sed -n 1p)
sql "$primary" "create tablespace fast location '/srv/fast'"
sql "$primary" 'create table pooled tablespace fast as select 0 as n'

# has_only NODE MAJOR
has_only() {
  expect "the directories of $1" "$(on "$1" sh -c 'echo /var/lib/postgresql/1?/* /srv/wal/* /srv/fast/*' | sed 's/_[0-9]*$//')" \
    "/var/lib/postgresql/$2/main /srv/wal/$2 /srv/fast/PG_$2"
}

# The programs have their directory built in.
conda=$(download conda postgresql=16.14)
for node in "${NODES[@]}"; do
  tar -C / -c "${conda#/}"/{bin,lib,share} | on "$node" tar -C / -x
  on "$node" install -d /usr/lib/postgresql/16/bin
  on "$node" sh -c "ln -s '$conda'/bin/pg_* '$conda'/bin/postgres '$conda'/bin/initdb '$conda'/bin/psql '$conda'/bin/vacuumdb /usr/lib/postgresql/16/bin"
done

refuses old-patroni --set version=16
says old-replica-method
accepted=(--set version=16 --accept old-patroni=test --accept old-replica-method=test --yes)

start_upg run "${accepted[@]}"
await_run is_on_screen '▸ start read-only'
kill -s KILL "$UPG_PID"
upg_exits 137
on "$standby" systemctl reboot || true
await 120 awk 'END { exit NR < 2 }' "$standby/boots"
await 120 has_booted "$standby"
upg 0 rollback --yes
says 'health check passes'
each has_only 15

for node in "${NODES[@]}"; do
  printf '%s\n' '[databases]' "postgres = host=$(address "$primary") user=postgres password=postgres-secret" '[pgbouncer]' \
    'listen_port = 6432' 'unix_socket_dir = /var/run/postgresql' 'auth_type = any' 'pool_mode = transaction' |
    put "$node" /etc/pgbouncer/pgbouncer.ini
  put "$node" /usr/local/bin/pooler -m 755 << 'END'
#!/bin/sh
sudo -u postgres /usr/lib/postgresql/15/bin/psql -p 6432 -U pgbouncer pgbouncer -c "$1" 2>&1 | grep -E "^$1|already|not paused"
END
  on "$node" systemctl start pgbouncer
done
on "$standby" /usr/sbin/runuser -u postgres -- env -C / sh -c '
  until [ -e /tmp/enough ]; do /usr/lib/postgresql/15/bin/psql -p 6432 -c "insert into pooled values (1)"; sleep 0.2; done' > pooled 2>&1 &
client=$!
upg 0 run "${accepted[@]}" --set 'before_each=pooler PAUSE' --set 'after_each=pooler RESUME'
on "$standby" touch /tmp/enough
wait "$client"
expect "the errors of the pooler's client" "$(grep -vx 'INSERT 0 1' pooled || true)" ''

JOB=major-finalize upg 0 run --yes
each has_only 16
for node in "${NODES[@]}"; do
  expect "the version and the rows of $node" "$(sql "$node" "select current_setting('server_version'), sum(n) from pooled")" "16.14|$(wc -l < pooled)"
done
