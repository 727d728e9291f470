# shellcheck shell=bash
# Patroni's hosts also run etcd, and its member on m3 is down. A reboot of another host would end etcd's quorum.

update=(--set update_os=true --set ca=ca.pem)
export JOB=restart
echo 'password: api-secret' > values.yml
for node in m1 m2 m3; do on "$node" apt-mark hold libpq5 postgresql-client-15 postgresql-15; done
on m3 systemctl stop etcd
on m1 systemd-run --quiet --unit reports --service-type oneshot --no-block sleep infinity

refuses 'm1, m2: a reboot would also stop etcd, .* it runs in etcd.service.* \[other-database\]' "${update[@]}"
says 'a reboot of m1 also stops [a-z, -]*reports'
never_says 'stop another server'
upg 3 run "${update[@]}"
each has_rebooted 0

# Only the inventory shows the member that is down, under another name.
printf '%s\n' '[dcs]' 'store-3 ansible_host=m3' '[etcd:children]' dcs >> inventory.ini
refuses 'm3: .* the inventory has the host in .etcd. as store-3' "${update[@]}" --limit m3

upg 0 plan --set ca=ca.pem
upg 0 plan "${update[@]}" --limit m3 --accept 'other-database=its member is down already'
on m3 systemctl start etcd
