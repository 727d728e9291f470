# shellcheck shell=bash
# conda-forge's MongoDB in the layout of the mongodb-org packages. Source: the directory `debian` of MongoDB's repository.

OLD=7.0.34 NEW=8.0.23

install_packages() {
  install_old python3 adduser
  install -D "$HERE/../../playbooks/mongodb/practice/mongosh" "$WORK/mongosh/usr/bin/mongosh"
  offer_tree mongodb-mongosh 2.5.10 "$WORK/mongosh"
  offer_release "$OLD"
  install_offered mongodb-org
}

offer_updates() { offer_release "$NEW" Environment=GLIBC_TUNABLES=glibc.pthread.rseq=0; }

# offer_release VERSION [UNIT_LINE...]: the package neither stops nor starts the server.
offer_release() {
  local tree=$WORK/server-$1
  mkdir -p "$tree"/{DEBIAN,etc,usr/bin,usr/lib/systemd/system}
  copy_server "$1" "$tree/usr/bin/mongod"
  printf '%s\n' storage: '  dbPath: /var/lib/mongodb' systemLog: '  destination: file' '  logAppend: true' \
    '  path: /var/log/mongodb/mongod.log' net: '  port: 27017' '  bindIp: 127.0.0.1' > "$tree/etc/mongod.conf"
  printf '%s\n' '[Service]' User=mongodb Group=mongodb EnvironmentFile=-/etc/default/mongod Environment=MONGODB_CONFIG_OVERRIDE_NOFORK=1 \
    "${@:2}" 'ExecStart=/usr/bin/mongod --config /etc/mongod.conf' RuntimeDirectory=mongodb LimitNOFILE=64000 LimitNPROC=64000 \
    LimitMEMLOCK=infinity TasksMax=infinity '[Install]' WantedBy=multi-user.target > "$tree/usr/lib/systemd/system/mongod.service"
  install /dev/stdin "$tree/DEBIAN/postinst" << 'END'
#!/bin/sh -e
adduser --quiet --system --group --no-create-home mongodb
install -d -o mongodb -g mongodb /var/lib/mongodb /var/log/mongodb
systemctl daemon-reload
END
  offer_tree mongodb-org-server "$1" "$tree" 'Source: mongodb-org'
  offer_tree mongodb-org "$1" "$WORK/meta-$1" 'Depends: mongodb-org-server, mongodb-mongosh'
}

# copy_server VERSION FILE: MongoDB's own build needs only the system's libraries, so those of this build go into the image.
copy_server() {
  local conda library libraries=/opt/conda-libraries/$1
  conda=$(download conda "mongodb=$1")
  for library in $(ldd "$conda/bin/mongod" | grep -o "$conda/[^ ]*"); do put m1 "$libraries/${library##*/}" < "$library"; done
  install "$conda/bin/mongod" "$2"
  patchelf --force-rpath --set-rpath "$libraries" "$2"
}
