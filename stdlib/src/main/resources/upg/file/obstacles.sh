# Refuses what is known to fail, or to leave a reader with the old file.
# A mount of the file, here or in a container, has its device and its path within that file system.
is_mounted() {
  escaped=$(printf '%s\n' "$target" | sed 's/\\/\\134/g; s/ /\\040/g; s/\t/\\011/g')
  { cat /proc/self/mountinfo; echo; cat /proc/[0-9]*/mountinfo || true; } 2>/dev/null | target=$escaped awk '
    function plain(name) { return name == "/" ? "" : name }
    !NF { others = 1; next }
    others { if ($3 == device && plain($4) == root) found = 1; next }
    index(ENVIRON["target"] "/", plain($5) "/") == 1 && length(plain($5)) >= longest + 0 {
      longest = length(plain($5)); device = $3; root = plain($4) substr(ENVIRON["target"], longest + 1)
    }
    END { exit !found }'
}
may_own() {
  [ "$(id -u)" != 0 ] || return 0
  groups=$(id -G)
  [ ! -g "$directory" ] || groups="$groups $(stat -c %g "$directory")"
  [ "$uid" = "$(id -u)" ] && case " $groups  " in *" $gid "*) ;; *) false ;; esac
}
[ -d "$directory" ] || refuse "the directory $directory doesn't exist"
if [ ! -e "$target" ]; then
  in_place=false
  [ -n "$bits" ] || bits=$new_mode
  echo "attribute mode $bits"
  [ -w "$directory" ] || refuse "$me can't write to $directory"
  may_own || refuse "$me can't give it to $owner. Pass another user"
elif "$in_place"; then
  [ -w "$target" ] || refuse "it is read-only for $me"
  [ "$old_owner $old_bits" = "$uid:$gid $bits" ] || may_own || refuse "$me can't change its owner or mode. Pass another user"
else
  advice='Pass another user'
  [ ! -w "$target" ] || advice='Pass "in_place: true" to overwrite it, which is not atomic'
  [ -w "$target" ] || [ "$(id -u)" != 0 ] || refuse "it is read-only, even for root"
  [ -w "$directory" ] || refuse "$me can't write to $directory. $advice"
  may_own || refuse "$me can't give a new file the owner $uid:$gid. $advice"
  [ "$(stat -c %h "$target")" = 1 ] || refuse "its other hard links would keep the old text. $advice"
  if is_mounted; then refuse "it is bind-mounted, so a rename can't replace it everywhere. $advice"; fi
fi
# Only root can use the reserved blocks.
if [ "$(id -u)" = 0 ]; then free=%f; else free=%a; fi
if stat -f -c "%b $free %S" "$directory" | awk -v size="$SIZE" '{ full = $1 > 0 && $2 * $3 < size + 0 } END { exit !full }'; then
  refuse "the disk of $directory is full"
fi
[ -z "$checker" ] || command -v "$checker" > /dev/null || refuse "the check's program $checker isn't found"
