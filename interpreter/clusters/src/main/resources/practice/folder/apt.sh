# Unpacks the packages in $TARGET without installing them. Private package lists need no root and leave the system's alone.
# $SUITE: a Debian release to take them from, through the mirror that apt is configured with.
set -e
mkdir -p lists/partial cache "$TARGET"
get() {
  [ ! -e sources.list ] || set -- -o Dir::Etc::sourcelist="$PWD/sources.list" -o Dir::Etc::sourceparts=- "$@"
  apt-get -o Dir::State::lists="$PWD/lists" -o Dir::Cache="$PWD/cache" -o Acquire::Languages=none -o Acquire::Retries=3 \
    -c apt.conf "$@"
}
mirror() {
  "$1" indextargets --format '$(REPO_URI)' 'Origin: Debian' 'Label: Debian' | head -n 1
}
# These hooks maintain the system's caches.
printf '#clear APT::Update::%s;\n' Pre-Invoke Post-Invoke Post-Invoke-Success > apt.conf
if [ -n "$SUITE" ]; then
  uri=$(mirror apt-get)
  [ -n "$uri" ] || uri=$(get -qq update >&2; mirror get)
  [ -n "$uri" ] || { echo "These packages come from Debian $SUITE, but apt has no reachable Debian mirror." >&2; exit 1; }
  echo "deb [signed-by=/usr/share/keyrings/debian-archive-keyring.gpg] $uri $SUITE main" > sources.list
fi
# An unrelated broken source must not prevent the download.
get -qq update || :
get -qq download "$@"
for package in *.deb; do dpkg-deb -x "$package" "$TARGET"; done
