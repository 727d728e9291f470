# shellcheck shell=bash
# The inventory has only host names, and the SSH user can't read /etc/opensearch, the data or the logs.

JOB=check upg 0 run
upg 0 plan -v --set version=newest
says config=/etc/opensearch/opensearch.yml
says 'unit=opensearch .*package=opensearch'
never_says 'a guess'

# Only a failure of the first node can be rolled back.
SEED=0 rolls_back opensearch /usr/share/opensearch/bin/opensearch --set heal_timeout=4m
each on rm -f /etc/apt/apt.conf.d/99break

upg 0 run --set version=newest --set heal_timeout=4m --yes
never_says "can't (try|tell|read)"
each is_upgraded opensearch
before=$(processes m2)
JOB=restart upg 0 run --limit m2 --set heal_timeout=4m
[[ $(processes m2) != "$before" ]] || fail "m2 was not restarted"
