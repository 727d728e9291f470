# Prints the versions of the packages that the arguments name, and all updates, with and without holds.
if ! said=$(dnf --quiet --refresh --setopt '*.skip_if_unavailable=0' makecache 2>&1); then echo "stale $(echo "$said" | tail -n 1)"; fi
query() { dnf --quiet --setopt '*.skip_if_unavailable=1' "$@"; }
# It exits with 100 if there are updates. A long row may be wrapped.
updates() {
  kind=$1
  shift
  found=$(query "$@" check-update) || [ $? = 100 ] || exit 1
  printf '%s\n' "$found" | sed '/^Obsoleting [Pp]ackages/,$d' | tr -s ' ' '\n' | awk -v kind="$kind" '
    /^([0-9]+:)?[^-:]+-[^-:]+$/ && last ~ /[.][a-z][a-z0-9_]*$/ && !repository { sub(/[.][^.]*$/, "", last); print kind, last, $0; repository = 2; next }
    { last = $0; if (repository) repository-- }'
}
if [ $# != 0 ]; then
  all=$(unheld versions) && allowed=$(versions) || exit 1
  printf '%s\n' "$all" | sed 's/^./exists &/'
  printf '%s\n' "$allowed" | sed 's/^./allowed &/'
  for name; do
    versions=$(printf '%s\n' "$all" "$installed" | awk -v name="$name" '$1 == name { print $2 }' | sort -u)
    sorted=$(VERSIONS=$versions rpm --eval "$sort") || exit 1
    echo "versions $name $sorted"
  done
fi
unheld updates newer
updates update
