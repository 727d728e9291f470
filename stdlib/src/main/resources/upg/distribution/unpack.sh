# Unpacks what $manager would install with these arguments into $scratch/root, and records their $identity.
set -e
umask 022
rm -rf --one-file-system "$scratch"
mkdir -m 700 "$scratch"
trap 'cd /; rm -rf --one-file-system "$scratch"; exit 1' EXIT
cd "$scratch"
mkdir root
if [ "$manager" = apt ]; then
  eval "$(apt-config shell cache Dir::Cache::archives/d)"
  apt-get --simulate "$@" | sed -En 's/^Inst ([^ :]+)[^(]*\(([^ ]+) .*\[([^]]+)]\).*/\1 \2 \3/p' > list
  while read -r name version architecture; do
    file=$(printf '%s_%s_%s.deb' "$name" "$version" "$architecture" | sed 's/:/%3a/')
    # shellcheck disable=SC2154 # apt-config sets it
    if [ -f "$cache$file" ]; then file=$cache$file; else apt-get -qq download "$name=$version" < /dev/null; fi
    dpkg-deb --extract "$file" root
  done < list
else
  dnf --quiet --assumeyes --setopt keepcache=1 --setopt "destdir=$scratch" "$@" --downloadonly > /dev/null
  for file in ./*.rpm; do rpm2archive - < "$file" | tar -xzf - -C root; done
fi
chmod -R a+rX,go-w,ug-s root
# Each link leads where it will after the installation: to a new file, or else to one that stays.
find root -type l | while IFS= read -r link; do
  target=$(readlink -- "$link")
  case $target in /*) ;; *) target=$(realpath -ms -- "$(dirname -- "$link" | cut -c 5-)/$target") ;; esac
  if [ -e "root$target" ] || [ -L "root$target" ]; then target=$scratch/root$target; fi
  ln -sfn -- "$target" "$link"
done
echo "$identity" > packages
chmod 755 .
trap - EXIT
