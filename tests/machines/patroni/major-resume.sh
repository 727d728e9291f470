# shellcheck shell=bash
# One major upgrade is killed in each step, and its primary loses power in each. Resumes finish it.

export IS_ROLLING='' JOB=major-upgrade
set_up_major_upgrade

start_upg run "${ACCEPTED[@]}" "${OWN_ARCHIVE[@]}" --on-failure stop
for step in prepare checkpoint 'stop all' pg_upgrade 'start read-only' promote clone 'full statistics'; do
  strike kill "$step"
  strike power "$step"
done
wait "$UPG_PID" || true
cat screen
await 120 has_booted "$PRIMARY"
await 120 leader
is_on_screen Succeeded || upg 0 resume --yes
passes_amcheck
fails_over "$(followers | grep -vx "$RESERVE")"
JOB=major-finalize upg 0 run --yes
each has_only 16
passes_amcheck
