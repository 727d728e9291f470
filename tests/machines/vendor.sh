# shellcheck shell=bash
# Builds packages with a vendor's layout, for the databases that Debian doesn't have.

# download conda|maven PACKAGE...: downloads them once, as a practice cluster does, and prints their directory.
download() {
  local cache
  cache=$DIR/downloads/$(cksum <<< "$*" | cut -d ' ' -f 1)
  if [[ ! -e $cache/complete ]]; then
    rm -rf "$cache"
    mkdir -p "$cache"
    (cd "$cache" && TARGET=$cache/$1 sh "$HERE/../../interpreter/clusters/src/main/resources/practice/folder/$1.sh" "${@:2}") >&2
    touch "$cache/complete"
  fi
  echo "$cache/$1"
}

# offer_tree NAME VERSION DIRECTORY [CONTROL_LINE...]: adds a package with these files. Those in etc are its configuration files.
offer_tree() {
  install -d -m 755 "$3" "$3/DEBIAN"
  printf '%s\n' "Package: $1" "Version: $2" "Architecture: $(dpkg --print-architecture)" "Maintainer: upg's tests" \
    "Description: $1 in its vendor's layout" "${@:4}" > "$3/DEBIAN/control"
  [[ ! -d $3/etc ]] || find "$3/etc" -type f -printf '/etc/%P\n' > "$3/DEBIAN/conffiles"
  dpkg-deb -Znone --build "$3" "$DIR/$DATABASE/repository" > /dev/null
  index
}

# Installs packages of the repository on m1.
install_offered() {
  on m1 apt-get -qq update
  on m1 apt-get -qq --no-install-recommends install "$@" | tail -n 3
}
