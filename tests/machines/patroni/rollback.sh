# shellcheck shell=bash
# With host names alone, `upg rollback` undoes an upgrade whose new package doesn't start.

printf '%s\n' '[patroni]' "$(hosts)" > inventory.ini
echo 'password: api-secret' > values.yml
rolls_back postgresql-15 /usr/lib/postgresql/15/bin/postgres --set heal_timeout=1m
