# Prints which entries of $into belong to the system or to a package. The entries are the arguments, and those of the directory $source.
if [ ! -e "$into" ]; then exit; fi
cd "$into" > /dev/null || exit 1
real=$(pwd -P)
if [ -L .packages ]; then echo "link $PWD/.packages"; fi
names=$({ printf '%s\n' "$@"; [ ! -d "$source" ] || ls -A "$source"; } | while IFS= read -r name; do
  if [ -n "$name" ] && { [ -e "./$name" ] || [ -L "./$name" ]; }; then printf '%s\n' "$name"; fi
done) || exit 1
if [ -z "$names" ]; then exit; fi
set -f
IFS='
'
# The directories of the Filesystem Hierarchy Standard 3.0 in /, /usr, /usr/local, their `share`, and /var.
standard='s?bin|lib(x?32|64|exec)?|boot|cache|dev|doc|etc|games|home|include|info|local|locale|lock|log|mail|man|media|mnt|opt|proc|root|run'
standard="$standard|share|spool|src|srv|sys|tmp|usr|var"
# shellcheck disable=SC3013 # -ef is in POSIX.1-2024
system=$(for prefix in / /usr /usr/local /usr/share /usr/local/share /var; do
  if [ "$prefix" -ef . ]; then printf '%s\n' "$names" | grep -xE "$standard" | sed "s,^,system $prefix/,; s,//,/,"; fi
done)
if [ -n "$system" ]; then echo "$system"; exit 0; fi
# A search with dpkg-query is slow. It can find nothing if its database is sound, and no list of files there has such a path.
# shellcheck disable=SC3013 # -ef is in POSIX.1-2024
is_unlisted() {
  database=$DPKG_ADMINDIR ends=$(for name in $names; do printf '/%s\n' "$name"; done)
  [ -n "$database" ] || database=$DPKG_ROOT/var/lib/dpkg
  dpkg-query --show > /dev/null 2>&1 || return 1
  directories=$(set +f; { grep -ahF -- "$ends" "$database"/info/*.list 2>/dev/null; [ $? -le 1 ]; } | REAL=$real ENDS=$ends awk '
    BEGIN { count = split(ENVIRON["ENDS"], list, "\n"); for (i = 1; i <= count; i++) ends[list[i]] }
    { sub(/\/$/, "") }
    index($0, ENVIRON["REAL"] "/") == 1 { print "." }
    match($0, "/[^/]*$") && substr($0, RSTART) in ends { print substr($0, 1, RSTART) }') || return 1
  for directory in $directories; do
    if [ "$directory" -ef . ]; then return 1; fi
  done
}
# shellcheck disable=SC3013 # -ef is in POSIX.1-2024
if command -v dpkg-query > /dev/null && ! is_unlisted; then
  # dpkg may know the directory by another path, such as /lib for /usr/lib.
  patterns=$(for name in $names; do printf '%s\n' "$real/$name"; done | sed 's/[][*?\\]/\\&/g' | sed 'h; s,.*/,*/,p; g; s,$,/*,')
  # shellcheck disable=SC2086 # a pattern a line
  owned=$(dpkg-query --search $patterns 2>/dev/null) || [ $? = 1 ] || { echo "dpkg-query can't read its database" >&2; exit 1; }
  printf '%s\n' "$owned" | sed -nE '/diversion /!s|^([^:, ]*)[^/]*: (/.*/)([^/]*)$|\1\n\2\n\3|p' |
    while IFS= read -r package && IFS= read -r directory && IFS= read -r name; do
      case $directory in "$real"/*/*) name=$(printf '%s\n' "$directory" | cut -c "$(printf '%s\n' "$real/" | wc -c)-" | cut -d / -f 1) directory=. ;; esac
      if [ "$directory" -ef . ] && printf '%s\n' "$names" | grep -xF -- "$name" > /dev/null; then echo "package $package $PWD/$name"; fi
    done | sort -u || exit 1
fi
if command -v rpm > /dev/null && [ -d "$(rpm --eval '%{_dbpath}')" ]; then
  rpm -qa > /dev/null || { echo "rpm can't read its database" >&2; exit 1; }
  for name in $names; do
    package=$(find "$real/$name" -exec rpm -qf --queryformat 'package %{NAME}\n' {} + 2>/dev/null | sed -n '/^package /{s///p;q;}')
    if [ -n "$package" ]; then echo "package $package $PWD/$name"; fi
  done
fi
