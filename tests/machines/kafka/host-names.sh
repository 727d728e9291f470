# shellcheck shell=bash
# The inventory has only the host names. Check, plan, a failed start and its rollback, the upgrade, a restart.

upgrade=(--set "version=$NEW" --set "archive=$(archive "$NEW")" --set heal_timeout=3m)

JOB=check upg 0 run
upg 0 plan -v "${upgrade[@]}"
says "found on m1, m2, m3: home=/opt/kafka port=9092 config=$CONFIG unit=kafka"
says 'broker_login=SASL_PLAINTEXT jaas_config=/opt/kafka/config/jaas.conf become=kafka'

broken=$(followers | sed -n 1p)
override "$broken" kafka "ExecStartPre=rm -f /opt/kafka/libs/kafka-raft-$NEW.jar"
upg 3 run "${upgrade[@]}" --yes
says NoClassDefFoundError
says "rollback upg rollback returns $broken"
upg 0 rollback --yes
says 'running now .* health check passes'
each runs "$OLD"
override "$broken" kafka

upg 0 run "${upgrade[@]}" --approve finalize
each runs "$NEW"

before=$(processes m2)
JOB=restart upg 0 run --limit m2
[[ $(processes m2) != "$before" ]] || fail "m2 wasn't restarted"
! grep -rE '(admin|broker)-secret' .upg || fail "a password has left the node"
