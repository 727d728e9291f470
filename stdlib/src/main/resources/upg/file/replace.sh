# Checks the text on standard input, and gives it to $target. It follows target.sh.
name=$(basename "$target")
# Next to the file, the check finds what it includes by a relative path.
scratch=$directory
[ -w "$scratch" ] || scratch=/tmp
# What a killed attempt has left. The number is its process.
for left in "$scratch"/.upg-[0-9]*-??????."$name"; do
  if [ -f "$left" ] && [ ! -d "/proc/$(basename "$left" | cut -d - -f 2)" ]; then rm -f "$left" || true; fi
done
refuse_obstacles > /dev/null
# A default ACL overrides the umask, but not the mode of mktemp. Some checks need the file's extension.
create() {
  made=$(mktemp "$scratch/.upg-$$-XXXXXX") || return
  if mv "$made" "$made.$name"; then printf '%s\n' "$made.$name"; else rm -f "$made"; false; fi
}
set_owner() {
  [ -n "$gid" ] || gid=$(stat -c %g "$1")
  [ "$(stat -c %u:%g "$1")" = "$uid:$gid" ] || chown "$uid:$gid" "$1"
}
set_mode() { [ "$(stat -c %a "$1")" = "$bits" ] || chmod "$bits" "$1"; }
new='' old=''
trap 'rm -f "$new" "$old"' EXIT
trap 'exit 129' HUP
trap 'exit 130' INT
trap 'exit 143' TERM
new=$(create) || refuse "no file can be created in $scratch"
if ! cat > "$new" || [ "$(wc -c < "$new")" -ne "$SIZE" ]; then refuse "the text could not be saved in $scratch"; fi
sync "$new"
if ! "$in_place"; then
  set_owner "$new"
  if [ -e "$target" ] && cp --version > /dev/null 2>&1; then
    # The old mode may be wider than the new one, so the attributes are prepared on an empty file.
    old=$(create)
    cp --attributes-only --preserve=all "$target" "$old"
    set_owner "$old"
    set_mode "$old"
    cp --attributes-only --preserve=all "$old" "$new"
    touch "$new"
  fi
  set_mode "$new"
fi
if [ -n "$check" ]; then
  said=$(export FILE="$new"; set +e; eval "$check" 2>&1 < /dev/null) || {
    status=$?
    printf '%s\n' "$said" | tail -n 20 | words=$words awk '
      BEGIN { count = split(ENVIRON["words"], words, "\n") }
      NF {
        cut = 0
        for (i = 1; i <= count; i++) if ((at = index($0, words[i])) && (!cut || at < cut)) cut = at
        print (cut ? substr($0, 1, cut - 1) "<hidden>" : $0)
      }' >&2
    refuse "its check exited with status $status"
  }
fi
if "$in_place"; then
  old=$(create)
  cat "$target" > "$old"
  trap '' HUP INT TERM
  set_owner "$target"
  # The new mode applies before the text arrives, and may forbid opening the file.
  # shellcheck disable=SC2094 # `set_mode` doesn't read it.
  if ! ({ set_mode "$target" && cat "$new"; } > "$target"); then
    if cat "$old" > "$target"; then refuse "writing failed, and the old text was restored"; fi
    echo "$path is incomplete; its old text is in $old" >&2
    old=''
    exit 1
  fi
  sync "$target"
else
  mv -f "$new" "$target"
  sync "$directory" || sync
fi
