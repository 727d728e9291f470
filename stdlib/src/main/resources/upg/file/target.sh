# Sets $target and its $directory, and the $uid, $gid and $bits that it is to have. $gid may be empty for a new file.
me=$(id -un 2>/dev/null) || me="user $(id -u)"
case $path in /*) ;; *) path=$PWD/$path ;; esac
target=$(readlink -f "$path") || target=$path
[ ! -L "$target" ] || refuse "it is a symbolic link that can't be followed"
directory=$(dirname "$target")
above=$directory
until [ -e "$above" ]; do above=$(dirname "$above"); done
[ -d "$above" ] || refuse "$above isn't a directory"
[ -x "$above" ] || refuse "$me can't enter $above. Pass another user"
if [ -e "$target" ]; then
  [ -f "$target" ] || refuse "it isn't a regular file"
  [ -r "$target" ] || refuse "$me can't read it. Pass another user"
  uid=$(stat -c %u "$target") gid=$(stat -c %g "$target") bits=$(stat -c %a "$target")
else
  uid=$(id -u) gid='' bits=''
fi
old_owner=$uid:$gid old_bits=$bits
[ -z "$mode" ] || bits=$mode
if [ -n "$owner" ]; then
  user=$(echo "$owner:" | cut -d : -f 1) group=$(echo "$owner:" | cut -d : -f 2)
  case $user in
    *[!0-9]*) uid=$(id -u -- "$user" 2>/dev/null) || refuse "there is no user $user" ;;
    ?*) uid=$user ;;
  esac
  case $group in
    *[!0-9]*) gid=$(getent group "$group" | cut -d : -f 3 | grep .) || refuse "there is no group $group" ;;
    ?*) gid=$group ;;
  esac
fi
