# shellcheck shell=bash
# OpenSearch in the layout of the vendor's Debian package, with a bundled JDK and two of the modules.
# Sources: distribution/packages in its repository, and scripts/pkg in opensearch-build.

install_packages() {
  install_old python3 socat
  lay_out "$(download conda opensearch=2.19.1 openjdk=21)"
  offer_tree opensearch 2.19.1 "$WORK/opensearch"
  install_offered opensearch
}

# conda-forge has one release of each major version, so the server's jars of a later one come from Maven.
offer_updates() {
  local home=$WORK/opensearch/usr/share/opensearch jars jar name
  jars=$(download maven org.opensearch:opensearch:2.19.6)
  for jar in "$jars"/{opensearch,lucene,jackson}-*.jar; do
    name=${jar##*/}
    rm -f "$home/lib/${name%-[0-9]*}"-[0-9]*.jar
    cp "$jar" "$home/lib"
  done
  sed -i '/^opensearch.version=/s/=.*/=2.19.6/' "$home"/modules/*/plugin-descriptor.properties
  offer_tree opensearch 2.19.6 "$WORK/opensearch"
}

lay_out() (
  from=$1/libexec/opensearch home=usr/share/opensearch
  mkdir "$WORK/opensearch"
  cd "$WORK/opensearch" || exit
  mkdir -p DEBIAN etc/{default,opensearch/jvm.options.d} $home/{jdk,modules,plugins} usr/lib/systemd/system var/{lib,log}/opensearch
  cp -R "$from"/{bin,lib} $home
  cp -R "$from"/modules/{systemd,transport-netty4} $home/modules
  tar -C "$1/lib/jvm" -chf - --exclude src.zip bin conf lib release | tar -C $home/jdk -xf -
  cp "$from"/config/* etc/opensearch
  sed -i 's/^\(OPENSEARCH_DISTRIBUTION_TYPE=\).*/\1deb/' $home/bin/opensearch-env
  sed -i 's,\([=:]\)logs/,\1/var/log/opensearch/,; s,=data$,=/var/lib/opensearch,' etc/opensearch/jvm.options
  printf '%s\n' 'path.data: /var/lib/opensearch' 'path.logs: /var/log/opensearch' >> etc/opensearch/opensearch.yml
  printf '%s\n' '#!/bin/sh' 'exec /usr/share/opensearch/bin/opensearch "$@"' > $home/bin/systemd-entrypoint
  write_unit
  write_scripts
  chmod -R u=rwX,go=rX .
  chmod 755 DEBIAN/* $home/bin/*
)

write_unit() {
  printf '%s\n' OPENSEARCH_STARTUP_SLEEP_TIME=5 > etc/default/opensearch
  cat > usr/lib/systemd/system/opensearch.service << 'END'
[Service]
Type=notify
User=opensearch
Group=opensearch
Environment=OPENSEARCH_HOME=/usr/share/opensearch OPENSEARCH_PATH_CONF=/etc/opensearch PID_DIR=/var/run/opensearch OPENSEARCH_SD_NOTIFY=true
EnvironmentFile=-/etc/default/opensearch
WorkingDirectory=/usr/share/opensearch
RuntimeDirectory=opensearch
PrivateTmp=true
ExecStart=/usr/share/opensearch/bin/systemd-entrypoint -p ${PID_DIR}/opensearch.pid --quiet
LimitNOFILE=65535
LimitNPROC=4096
TimeoutStartSec=75
TimeoutStopSec=0
KillMode=process
SendSIGKILL=no
SuccessExitStatus=143

[Install]
WantedBy=multi-user.target
END
}

# An upgrade stops and starts the server with systemctl. The first installation edits jvm.options, so that dpkg never replaces it.
write_scripts() {
  cat > DEBIAN/preinst << 'END'
#!/bin/sh -e
if systemctl -q is-active opensearch; then systemctl --no-reload stop opensearch; fi
id opensearch > /dev/null 2>&1 || useradd --system --user-group --shell /sbin/nologin opensearch
END
  cat > DEBIAN/postinst << 'END'
#!/bin/sh -e
grep -q clk.tck /etc/opensearch/jvm.options || printf '\n-Dclk.tck=100\n' >> /etc/opensearch/jvm.options
chown -R opensearch: /etc/opensearch /var/lib/opensearch
chown -R opensearch:adm /var/log/opensearch
chmod -R o= /etc/opensearch
chmod 750 /var/lib/opensearch /var/log/opensearch
systemctl daemon-reload
if [ -n "$2" ] && systemctl -q is-enabled opensearch; then systemctl start opensearch; fi
END
}
