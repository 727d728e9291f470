# shellcheck shell=bash
# A major upgrade is rolled back after a kill and after the primary's power loss, in each step before the promotion. Then it goes back by itself
# from a pg_upgrade that hangs.

export IS_ROLLING='' JOB=major-upgrade
set_up_major_upgrade

# With the file /srv/hang, pg_upgrade hangs once it has linked the files.
for node in "${NODES[@]}"; do
  real=$(on "$node" readlink /usr/lib/postgresql/16/bin/pg_upgrade)
  on "$node" rm /usr/lib/postgresql/16/bin/pg_upgrade
  put "$node" /usr/lib/postgresql/16/bin/pg_upgrade -m 755 << END
#!/bin/sh
$real "\$@" || exit
case \$PWD in *.upg-major) while [ -e /srv/hang ]; do sleep 1; done ;; esac
END
done

for step in prepare checkpoint 'stop all' pg_upgrade 'start read-only'; do
  for fault in kill power; do rolls_back_after "$fault" "$step"; done
done

on "$PRIMARY" touch /srv/hang
upg 3 run "${ACCEPTED[@]}" "${OWN_ARCHIVE[@]}" --set max_pause=1m --accept long-pause=test --on-failure stop
says 'total outage.*has failed, and was rolled back'
never_says 'start Patroni'
each has_only 15
passes_amcheck
fails_over "$CANDIDATE"
