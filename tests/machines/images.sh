# shellcheck shell=bash
# Builds the machines' read-only layers: a Debian base, and the database's packages on top of it.

MIRROR=${MACHINES_MIRROR:-http://deb.debian.org}
SUDO_PASSWORD=sudo-secret

build_images() {
  cached base build_base
  cached "$DATABASE" build_database
}

# cached NAME FUNCTION: fills $DIR/NAME, unless the same code has already done so.
cached() {
  local recipe
  recipe=$(declare -f build_base "$2" && if [[ $1 != base ]]; then database_recipe; fi)
  [[ ! -e $DIR/$1/recipe || $(< "$DIR/$1/recipe") != "$recipe" ]] || return 0
  echo "building the image $1"
  power_off
  rm -rf --one-file-system "${DIR:?}/$1"
  mkdir "$DIR/$1"
  "$2"
  echo "$recipe" > "$DIR/$1/recipe"
}

database_recipe() {
  declare -f install_packages offer_updates
  cat "$HERE/packages.sh"
  [[ ! -e $HERE/$DATABASE/packages.sh ]] || cat "$HERE/vendor.sh" "$HERE/$DATABASE/packages.sh"
}

# `deploy` has sudo without a password, and `oper` with one. Neither can read the journal.
build_base() {
  local root=$DIR/base/image user
  unshare --mount debootstrap --variant=minbase --include=systemd,systemd-sysv,dbus,libpam-systemd,openssh-server,sudo,procps,iproute2 \
    bookworm "$root" "$MIRROR/debian" | tail -n 3
  rm -f "$root"/var/cache/apt/archives/*.deb "$root"/var/lib/apt/lists/*_* "$root"/etc/ssh/ssh_host_* "$root/etc/resolv.conf"
  # apt's own timers would take its lock at random times.
  rm -f "$root"/etc/systemd/system/timers.target.wants/*
  echo 'deb [trusted=yes] copy:/srv/repository ./' > "$root/etc/apt/sources.list"
  echo force-unsafe-io > "$root/etc/dpkg/dpkg.cfg.d/unsafe-io"
  printf '%s\n' 'PasswordAuthentication no' 'AuthorizedKeysFile /etc/ssh/authorized_keys' 'AllowUsers deploy oper' \
    > "$root/etc/ssh/sshd_config.d/test.conf"
  for user in deploy oper; do chroot "$root" useradd --create-home --shell /bin/bash "$user"; done
  chroot "$root" usermod --password "$(openssl passwd -6 "$SUDO_PASSWORD")" oper
  printf '%s\n' 'deploy ALL=(ALL) NOPASSWD: ALL' 'oper ALL=(ALL) ALL' > "$root/etc/sudoers.d/test"
}

# The image is what one machine has written while it installed the packages.
build_database() {
  mkdir "$DIR/$DATABASE/repository"
  power_on "$DIR/base/image" m1
  mirror apt-get -qq update
  install_packages
  offer_updates
  offer_revision libssl3
  on m1 journalctl --relinquish-var
  on m1 sh -c 'rm -rf /var/log/journal/* /var/cache/apt/archives/*.deb'
  power_off
  mv "$WORK/m1/upper" "$DIR/$DATABASE/image"
}
