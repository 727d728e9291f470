# Writes $new over $target, which gets the owner and mode of $like. $old is the run's copy of the target.
set -e
# An earlier attempt has completed, and removed the upload.
if [ ! -e "$new" ]; then exit; fi
owner=''
if [ ! -e "$target" ]; then
  mkdir -p -- "$(dirname -- "$target")"
  (umask 027; : >> "$target")
fi
# It has changed since its copy, unless it is the start of an interrupted write.
now=$(sha256sum < "$target")
case $now in
  "$([ ! -e "$old" ] || sha256sum < "$old")" | "$(head -c "$(wc -c < "$target")" "$new" | sha256sum)") ;;
  *) cp -- "$target" "$old.$(date +%Y%m%d-%H%M%S)" ;;
esac
if [ -e "$like" ]; then
  owner=$(stat -c %u:%g -- "$like")
elif [ ! -s "$target" ]; then
  owner=:$(stat -L -c %g -- "$(dirname -- "$target")")
  if [ -n "$unit" ] && user=$(systemctl show --property User -- "$unit" | sed -n 's/^User=//p' | grep .); then
    owner=:$(id -g -- "$user") || owner=''
  fi
fi
if [ "$(id -u)" = 0 ] && [ -n "$owner" ] && [ "$owner" != "$(stat -L -c %u:%g -- "$target")" ]; then chown -- "$owner" "$target"; fi
if [ -e "$like" ] && mode=$(stat -c %a -- "$like") && [ "$mode" != "$(stat -L -c %a -- "$target")" ]; then chmod -- "$mode" "$target"; fi
if [ ! -w "$target" ] && [ -O "$target" ]; then
  chmod u+w -- "$target"
  trap 'chmod u-w -- "$target"' EXIT
fi
cat -- "$new" > "$target"
sync "$target"
