# dnf and rpm below $root, for LocalRepository. apt.sh has the same functions.
# shellcheck shell=sh disable=SC2154
# Debian's rpm keeps its database in the home directory. The node has no dpkg.
export HOME="$root" PATH="$root/bin:$PATH"

create() {
  mkdir -p bin repository repos plugins
  printf '%s\n' '[local]' 'name=local' "baseurl=file://$root/repository" gpgcheck=0 priority=1 > repos/local.repo
  printf '%s\n' '[main]' "reposdir=$root/repos" "cachedir=$root/cache" "persistdir=$root/state" "logdir=$root/log" \
    "pluginconfpath=$root/plugins" > dnf.conf
  printf '%s\n' '[main]' enabled=1 "locklist=$root/locks" > plugins/versionlock.conf
  : > locks
  printf '#!/bin/sh\nexec /usr/bin/dnf --config "%s/dnf.conf" --releasever 9 "$@"\n' "$root" > bin/dnf
  printf '#!/bin/sh\nexit 1\n' > bin/dpkg-query
  chmod +x bin/*
  rpm --initdb
}

# publish NAME VERSION [DEPENDENCY]: $tags is a further line of its header.
publish() {
  source=$(echo "$1" | cut -d - -f 1) part=''
  [ "$source" = "$1" ] || part="-n $1"
  {
    echo "Name: $source"
    echo "$2" | sed -E 's/^([0-9]+):/Epoch: \1\n/; s/([^\n]*)-([^-]*)$/Version: \1\nRelease: \2/'
    printf '%s\n' 'Summary: test' 'License: MIT' 'AutoReqProv: no' 'Provides: /bin/sh' ${3:+"Requires: $3"} "${tags-}" '%description' test
    [ -z "$part" ] || printf '%s\n' "%package $part" 'Summary: test' 'AutoReqProv: no' 'Provides: /bin/sh' "%description $part" test
    printf '%s\n' '%install' "install -D /bin/sleep %{buildroot}$root/home/$1" "echo 'default of $2' > %{buildroot}$root/home/$1.conf" \
      "%post $part" "[ \"\$SYSTEMD_OFFLINE\" = 1 ] || echo restarted >> $root/restarts" \
      "%files $part" "$root/home/$1" "%config $root/home/$1.conf"
  } > spec
  rpmbuild --quiet -bb --define "_rpmdir $root/${into:-repository}" --define '__os_install_post %nil' --define '_build_id_links none' spec
  createrepo_c --quiet "${into:-repository}"
}

# Like `publish`, in a repository of lower priority.
elsewhere() {
  printf '%s\n' '[other]' 'name=other' "baseurl=file://$root/other" gpgcheck=0 > repos/other.repo
  (into=other && publish "$@")
}

add() { dnf --refresh --assumeyes install "$@" && rm -f restarts; }
lock() { echo "$1.*" >> locks; }
hold() { if grep -q '^exclude=' dnf.conf; then sed -i "s/^exclude=.*/& $1/" dnf.conf; else echo "exclude=$1" >> dnf.conf; fi; }
holds() { sed -n 's/^exclude=//p' dnf.conf | tr ' ' '\n'; cat locks; }
installed() { rpm --query --all --queryformat '%{NAME}=%{EVR}\n' | sort -t = -k 1,1 | tr '\n' ' '; }
