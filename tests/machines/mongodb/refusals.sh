# shellcheck shell=bash
# What a stop would block, and what a start would forget or fail on, is found while all members are up. A wrong key ends the wait at once.

before=$(processes)
primary=$(leader)
admin "$primary" '{"setDefaultRWConcern": 1, "defaultWriteConcern": {"w": 3}}'
admin m2 '{"setParameter": 1, "cursorTimeoutMillis": 1234}'
refuses 'default write concern \(w: 3\)' --set "version=$NEW"
says 'm2: a restart would change cursorTimeoutMillis from 1234 to 600000\.'
if dpkg --compare-versions "$(uname -r | cut -d . -f 1,2)" ge 6.19; then says "$NEW refuses to start .* the new package's unit"; fi

admin "$primary" '{"setDefaultRWConcern": 1, "defaultWriteConcern": {"w": "majority"}}'
on m2 sh -c 'echo "  cursorTimeoutMillis: 1234" >> /etc/mongod.conf'
each disable_cpu_caches

# 8.0 has removed this parameter.
on m2 sh -c 'echo "  storeFindAndModifyImagesInSideCollection: true" >> /etc/mongod.conf'
on m2 chown root /etc/mongodb.key
upg 3 run --set "version=$NEW" --approve finalize --limit m2
says 'rejects its configuration: .*storeFindAndModify'
says "/etc/mongodb.key, which the user mongodb can't read"
expect "the servers' processes" "$(processes)" "$before"
on m2 sed -i /storeFindAndModify/d /etc/mongod.conf
on m2 chown mongodb /etc/mongodb.key
upg 0 abort

member=$(followers | sed -n 1p)
put "$member" /etc/mongodb.key -m 400 -o mongodb <<< anotherkeyfile
JOB=restart upg 3 run --limit "$member" --set heal_timeout=1m
says "can't recover: no other member accepts its login"
put "$member" /etc/mongodb.key -m 400 -o mongodb <<< sharedkeyfile
on "$member" systemctl restart mongod
