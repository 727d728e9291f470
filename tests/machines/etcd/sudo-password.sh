# shellcheck shell=bash
# A minor upgrade by a user whose sudo asks for a password. It is in no process's arguments or environment, and in no log.

watch_processes() {
  put "$1" /root/password <<< "$SUDO_PASSWORD"
  on "$1" systemd-run --quiet --unit watcher sh -c \
    'while sleep 0.1; do grep -lsf /root/password /proc/[0-9]*/cmdline /proc/[0-9]*/environ; done > /root/seen'
}
has_not_leaked() {
  on "$1" systemctl -q is-active watcher
  expect "processes with the password on $1" "$(on "$1" cat /root/seen)" ''
  expect "files with the password on $1" "$(on "$1" grep -rlsf /root/password /home /tmp /var/tmp /var/log /run /dev/shm || true)" ''
}

each watch_processes
printf '%s\n' ansible_user=oper ansible_become=true "ansible_become_password=$SUDO_PASSWORD" >> inventory.ini
upg 0 run --set packages=etcd-server --set version=newest --approve finalize
each is_upgraded etcd-server
each has_started etcd 2
each has_not_leaked
expect "upg's files with the password" "$(grep -rlF "$SUDO_PASSWORD" screen .upg || true)" ''
