# shellcheck shell=bash
# The plan finds what would stop the run.

update=(--set 'packages=redis-server,redis-sentinel' --set version=newest)
refuses 'password' "${update[@]}" --set password=wrong-secret
with_inventory 's,/ca.pem,/other-ca.pem,' refuses 'certificate' "${update[@]}"

# The rules leave out the Sentinel's unit.
put m3 /etc/sudoers.d/test <<< 'deploy ALL=NOPASSWD: /usr/bin/systemctl stop redis-server, /usr/bin/systemctl start redis-server'
refuses "m3: sudo doesn't allow .systemctl stop redis-sentinel" --set install_command=true --set version=8.0.2
never_says 'systemctl stop redis-server'
refuses 'sudo.* m3|m3.* sudo' "${update[@]}"
