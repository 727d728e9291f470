set -eu; eval "$FUNCTIONS"
rough=$1 jobs=$2 major=$3
connect "$NEW_DATA"
# A synchronous standby may not exist yet.
export PGOPTIONS='-c statement_timeout=0 -c synchronous_commit=local'
only=''
set --
if $rough; then PGOPTIONS="$PGOPTIONS -c default_statistics_target=10"; fi
if [ "$major" -ge 18 ]; then
  only=ONLY
  if $rough; then set -- --missing-stats-only; fi
fi
# vacuumdb skips partitioned tables, and stops at the first error.
kinds="'p'"
login superuser "$NEW_BIN/vacuumdb" -qw --all --analyze-only --jobs "$jobs" "$@" || kinds="'p', 'r', 'm'"
analyze_rest() {
  sql "$NEW_BIN" "SELECT format('ANALYZE $only %s;', oid::regclass) FROM pg_class c WHERE relkind IN ($kinds) AND relpersistence <> 't'
    AND NOT (relkind = 'p' AND relispartition AND $major < 18) AND NOT ($rough AND EXISTS (SELECT FROM pg_statistic WHERE starelid = c.oid))" |
    login superuser "$NEW_BIN/psql" -Xqw --echo-errors -v VERBOSITY=terse 2>&1 |
    awk '/^STATEMENT: / { sub(/^STATEMENT: +ANALYZE +(ONLY )?/, ""); sub(/;$/, ""); print "failed " $0 " in " ENVIRON["PGDATABASE"] " (" cause ")" }
      { cause = $0 }'
}
each_database "$NEW_BIN" analyze_rest
