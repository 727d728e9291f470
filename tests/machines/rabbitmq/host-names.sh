# shellcheck shell=bash
# The inventory has only host names. An upgrade fails to start and is rolled back, then succeeds and keeps Mnesia. A node is restarted afterwards.

flag() { api m1 'feature-flags?columns=name,state' | grep -o "\"name\":\"$1\",\"state\":\"[a-z]*" | sed 's/.*"//'; }

JOB=check upg 0 run
says "m1 $OLD, m2 $OLD, m3 $OLD"

upg 0 plan -v --set "version=$NEW"
says 'home=/usr/lib/rabbitmq .*package=rabbitmq-server'
never_says "can't (read|list|tell)|guess"

# There is no way back once a node has run 4.2, so the first one fails.
SEED=0 rolls_back rabbitmq-server "/usr/lib/rabbitmq/lib/rabbitmq_server-$NEW/sbin/rabbitmq-server"
each on rm -f /etc/apt/apt.conf.d/99break

upg 0 run --set "version=$NEW" --set khepri=false --approve finalize
never_says "can't try"
each is_upgraded rabbitmq-server
expect "the feature flags" "$(flag rabbitmq_4.2.0) $(flag khepri_db)" 'enabled disabled'
JOB=rollback refuses 'lacks: rabbitmq_4.2.0' --set "version=$OLD"

upg 0 run --set "version=$NEW" --approve finalize
expect khepri_db "$(flag khepri_db)" enabled

before=$(processes m2)
JOB=restart upg 0 run --limit m2
says 'maintenance mode'
[[ $(processes m2) != "$before" ]] || fail "m2 wasn't restarted"
! grep -rE '(upg|cookie)-secret' .upg || fail "a secret is in the run's files"
