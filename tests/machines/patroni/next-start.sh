# shellcheck shell=bash
# What a start would fail on is found while all members are up. A restart can bring the corrected file.

printf '%s\n' '[patroni]' "$(hosts)" > inventory.ini
echo 'password: api-secret' > values.yml
conf=/etc/postgresql/15/main
replica=$(followers | sed -n 1p)
before=$(processes)

on "$replica" mount -t tmpfs -o size=10m tmpfs /mnt
on "$replica" ln -s /mnt /var/lib/postgresql/15/main/pg_tblspc/99999
refuses "$replica: has less than 1GiB free in /mnt" --set version=newest
on "$replica" rm /var/lib/postgresql/15/main/pg_tblspc/99999

put "$replica" $conf/conf.d/edit.conf <<< "shared_preload_libraries = 'missing'"
on "$replica" sed -i '1i hots all all' $conf/pg_hba.conf
refuses "$replica: its restart would also apply an edit of shared_preload_libraries" --set version=newest
says "$replica: wouldn't start with its pg_hba.conf: line 1"
on "$replica" sed -i 1d $conf/pg_hba.conf

put "$replica" $conf/conf.d/edit.conf <<< 'no_such_setting = 1'
upg 3 run --set version=newest --limit "$replica"
says "$replica: postgres for [0-9.]+ rejects its configuration: .*edit.conf"
upg 0 abort --yes
expect "the servers' processes" "$(processes)" "$before"

echo 'work_mem = 5MB' > edit.conf
# The SSH user can't write that file.
printf '%s\n' '[all:vars]' ansible_become=true >> inventory.ini
JOB=restart upg 0 run --limit "$replica" --set files=edit.conf=$conf/conf.d/edit.conf
never_says "can't try"
expect "work_mem on $replica" "$(sql "$replica" 'show work_mem')" 5MB
