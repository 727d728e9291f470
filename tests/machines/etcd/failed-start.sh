# shellcheck shell=bash
# A member fails to start until systemd's start limit is reached. The run shows the log of that start only, and the resume resets the limit.

read -r -d '' first second < <(followers) || true
last=$(leader)
others=$(processes "$second" "$last")
put "$first" /etc/systemd/system/etcd.service.d/limit.conf <<< $'[Unit]\nStartLimitIntervalSec=1h\nStartLimitBurst=2'
on "$first" systemctl daemon-reload
put "$first" /etc/etcd/empty.key < /dev/null
on "$first" sed -i s/server.key/empty.key/ /etc/default/etcd

upg 3 run --set packages=etcd-server --set version=newest --approve finalize
says "etcd on $first didn't start.*failed to find any PEM data in key input"
never_says 'Stopped etcd|received terminated signal'
expect "the other members' processes" "$(processes "$second" "$last")" "$others"

for _ in 1 2; do on "$first" systemctl start etcd 2> /dev/null || true; done
on "$first" sed -i s/empty.key/server.key/ /etc/default/etcd
if on "$first" systemctl start etcd 2> /dev/null; then fail "the start limit wasn't reached"; fi
upg 0 resume --approve finalize
each is_upgraded etcd-server
