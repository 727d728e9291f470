# shellcheck shell=bash
# Fills the machines' apt repository. No revision is named, because the mirror drops old ones.

# mirror APT_COMMAND...: runs apt on this machine with a state of its own, as if only the base image were installed.
mirror() {
  local state=$DIR/apt
  mkdir -p "$state"/{lists/partial,none}
  printf 'deb %s main\n' "$MIRROR/debian bookworm" "$MIRROR/debian-security bookworm-security" "$MIRROR/debian trixie" > "$state/sources.list"
  {
    printf '%s "%s";\n' Dir::State "$state" Dir::State::status "$DIR/base/image/var/lib/dpkg/status" Dir::Cache "$state" \
      Dir::Cache::archives "$DIR/$DATABASE/repository" Dir::Etc::SourceList "$state/sources.list" Dir::Etc::SourceParts "$state/none" \
      Dir::Etc::Parts "$state/none" APT::Default-Release bookworm APT::Sandbox::User root APT::Install-Recommends false
    apt-config dump | grep -E '^Acquire::(https?::|Check-)' || true
  } > "$state/apt.conf"
  APT_CONFIG=$state/apt.conf "$@"
}

# offer APT_ARGUMENT...: adds packages, and what they need.
offer() {
  mirror apt-get -qq --download-only install "$@"
  index
}

index() (
  cd "$DIR/$DATABASE/repository" || exit
  apt-ftparchive packages . > Packages
  apt-ftparchive release . > ../Release
  mv ../Release .
)

# Installs packages on m1, in the versions of Debian's last point release.
install_old() {
  offer "$@"
  on m1 apt-get -qq update
  on m1 apt-get -qq --no-install-recommends install "$@" | tail -n 3
}

# Adds the newest version of these packages in Debian 12, security updates included. It gets a higher revision, so that there is always an update.
offer_revision() {
  local name old tree=$WORK/tree
  for name; do
    old=$(mirror apt-cache madison "$name" | awk '/ bookworm/ && !found++ { print $3 }')
    (cd "$WORK" && mirror apt-get -qq download "$name=$old")
    rm -rf "$tree"
    dpkg-deb --raw-extract "$WORK/${name}_"*.deb "$tree"
    sed -i "/^Version: /s/\$/+test1/; s/(= $old)/(= $old+test1)/g" "$tree/DEBIAN/control"
    dpkg-deb -Znone --build "$tree" "$DIR/$DATABASE/repository" > /dev/null
  done
  index
}

# Prints the newest version of a package in the repository.
offered() { sed -n "/^Package: $1\$/,/^\$/s/^Version: //p" "$DIR/$DATABASE/repository/Packages" | sort -V | tail -n 1; }

# installed NODE PACKAGE: prints its version.
installed() { on "$1" dpkg-query --show --showformat "\${Version}" "$2"; }
