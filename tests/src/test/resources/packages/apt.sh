# apt and dpkg below $root, for LocalRepository. dnf.sh has the same functions.
# shellcheck shell=sh disable=SC2154
export APT_CONFIG="$root/apt.conf" DPKG_ADMINDIR="$root/dpkg"
# For a hook that kills the script. That may run in a subshell.
# shellcheck disable=SC2016,SC2155
export SCRIPT_PID="$(exec sh -c 'echo $PPID')"

create() {
  mkdir -p bin repository state/lists/partial cache/archives/partial dpkg/info dpkg/updates etc/apt.conf.d etc/preferences.d etc/sources.list.d log
  touch dpkg/status dpkg/lock-frontend
  echo "deb [trusted=yes] copy:$root/repository ./" > etc/sources.list
  printf '%s;\n' "Dir::State \"$root/state\"" "Dir::State::status \"$root/dpkg/status\"" "Dir::Cache \"$root/cache\"" "Dir::Etc \"$root/etc\"" \
    "Dir::Log \"$root/log\"" 'APT::Sandbox::User "root"' "DPkg::Path \"$root/bin:/usr/sbin:/usr/bin:/sbin:/bin\"" \
    "DPkg::Options { \"--admindir=$root/dpkg\"; \"--log=/dev/null\"; \"--force-unsafe-io\"; }" > apt.conf
  printf '#!/bin/sh\necho restarted >> "%s/restarts"\n' "$root" > bin/invoke-rc.d
  chmod +x bin/invoke-rc.d
}

# publish NAME VERSION [DEPENDENCY]: a program, a configuration file, and a script that restarts services. Its source is NAME up to a dash.
# It also gets the files in the directory `payload`, if there is one. $tags has further fields. Its script ends with the file `hook`, if that exists.
publish() {
  rm -rf build
  mkdir -p build/DEBIAN "build$root/home"
  [ ! -d payload ] || cp -a payload/. build
  cp /bin/sleep "build$root/home/$1"
  echo "default of $2" > "build$root/home/$1.conf"
  echo "$root/home/$1.conf" > build/DEBIAN/conffiles
  printf '%s\n' "Package: $1" "Source: $(echo "$1" | cut -d - -f 1)" "Version: $2" 'Architecture: all' 'Maintainer: upg' 'Description: test' \
    ${3:+"Depends: $3"} ${tags:+"$tags"} > build/DEBIAN/control
  # shellcheck disable=SC2016 # the package's script expands it
  printf '#!/bin/sh\ninvoke-rc.d kv restart\n[ "$SYSTEMD_OFFLINE" = 1 ] || echo restarted >> "%s/restarts"\n' "$root" > build/DEBIAN/postinst
  echo "[ \"\$DISABLE_INSTALL_DEMO_CONFIG\" = true ] || echo 'demo configuration' >> '$root/restarts'" >> build/DEBIAN/postinst
  echo "[ ! -f '$root/hook' ] || . '$root/hook'" >> build/DEBIAN/postinst
  chmod +x build/DEBIAN/postinst
  dpkg-deb -Znone --build build "repository/$1_$(echo "$2" | tr : _).deb"
  for file in repository/*.deb; do
    dpkg-deb --field "$file"
    printf '%s\n' "Filename: $(basename "$file")" "Size: $(wc -c < "$file")" "SHA256: $(sha256sum < "$file" | cut -d ' ' -f 1)" ''
  done > repository/Packages
}

add() { apt-get update && apt-get install --yes "$@" && rm -f restarts; }
hold() { apt-mark hold "$1"; }
holds() { apt-mark showhold; }
installed() { dpkg-query --show --showformat '${Package}=${Version} '; }
