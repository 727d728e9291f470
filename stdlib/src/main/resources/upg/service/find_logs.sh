# The arguments are the names that the log may have in /var/log. Exits with 77 if there is none, and a place is unreadable.
if "$all"; then most=20 recent=''; else most=1 recent='-mtime -1'; fi
for name; do shift; set -- "$@" "/var/log/$name" "/var/log/$name.log"; done
set -- "$home/logs" "$home/log" "$@"
set -f
paths() { grep -oE '/[-+@./_[:alnum:]]+'; }
named=$(manager cat -- "$unit" 2>/dev/null | grep -v '^#' | paths)
inner=$(for file in $named; do find -H "$file" -maxdepth 0 -type f -size -256k -exec grep -Isv '^[[:space:]]*#' {} + 2>/dev/null; done | paths)
for file in $named $inner; do
  case $file in *.log|*.out) set -- "$@" "$file" ;; esac
done
# shellcheck disable=SC2086 # no or two arguments
files=$(find -H "$@" -maxdepth 2 -type f -readable -size +0 $recent \( -name '*.log' -o -name '*.out' \) \
  ! -iname '*gc*' ! -name 'debug*' -printf '%T@ %p\n' 2>/dev/null | sort -rn | cut -d ' ' -f 2-)
if [ -z "$files" ]; then
  for file in $named; do [ -d "$file" ] || set -- "$@" "$file"; done
  if find -H "$@" -maxdepth 2 ! -readable -printf 'Permission denied\n' 2>&1 | grep 'Permission denied' > /dev/null; then exit 77; fi
  exit 0
fi
# Several servers may share the directory.
{ printf '%s\n' "$files" | grep -F -- "/$stem.log"; printf '%s\n' "$files"; } | awk -v most="$most" '!seen[$0]++ && ++n <= most'
