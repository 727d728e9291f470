# shellcheck shell=bash
# The inventory has only host names. A major upgrade fails to start and is rolled back, then succeeds. The primary is restarted afterwards.

JOB=check upg 0 run
says "$(leader) $OLD \(leader\)"

each disable_cpu_caches
upg 0 plan -v --set "version=$NEW"
says 'config=/etc/mongod.conf unit=mongod package=mongodb-org-server user=mongodb'

# There is no way back once a member has run 8.0, so the first one fails.
SEED=0 rolls_back mongodb-org-server /usr/bin/mongod
each on rm -f /etc/apt/apt.conf.d/99break

upg 0 run --set "version=$NEW" --approve finalize
each is_upgraded mongodb-org-server
primary=$(leader)
[[ $(admin "$primary" '{"getParameter": 1, "featureCompatibilityVersion": 1}') == *'{"version":"8.0"}'* ]] || fail "the FCV wasn't raised"

before=$(processes "$primary")
JOB=restart upg 0 run --limit "$primary"
says 'step down'
[[ $(processes "$primary") != "$before" ]] || fail "$primary wasn't restarted"
