# shellcheck shell=bash
# `update_os` replaces OpenSSL, so each node must reboot. upg is killed during the first reboot, and the resume doesn't repeat it.

first=$(followers | sed -n 1p)
start_upg run --set packages=postgresql-15 --set version=newest --set update_os=true --set ca=ca.pem \
  --accept 'other-database=all members of etcd are up'
await_run awk 'END { exit NR < 2 }' "$first/boots"
kill -s KILL "$UPG_PID"
upg_exits 137
await 120 has_booted "$first"

upg 0 resume
each has_rebooted 1
each is_upgraded postgresql-15
each is_upgraded libssl3
