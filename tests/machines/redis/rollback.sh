# shellcheck shell=bash
# With host names alone, `upg rollback` undoes an upgrade whose new package doesn't start.

printf '%s\n' '[redis]' "$(hosts)" '[sentinel]' "${NODES[@]}" '[all:vars]' ansible_become=true "cli_options=${TLS[*]}" > inventory.ini
printf '%s\n' 'user: admin' 'sentinel_user: admin' >> values.yml
rolls_back redis-server /usr/bin/redis-check-rdb
