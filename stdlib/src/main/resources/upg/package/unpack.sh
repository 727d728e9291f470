# Unpacks the archive $file, or its directory $part, into `new`, and records its $sum.
set -eu
rm -f unpacked
rm -rf new new.part
mkdir new.part
case $file in
  *.tar.gz|*.tgz) gzip -dc "$file" | tar -xf - -C new.part ;;
  *) tar -xf "$file" -C new.part ;;
esac
# Leaves the last one in $entry.
count() {
  count=0
  for path in "$1"/* "$1"/.[!.]* "$1"/..?*; do
    if [ -e "$path" ] || [ -L "$path" ]; then count=$((count + 1)) entry=$path; fi
  done
}
top=new.part
count "$top"
if [ "$count" -eq 1 ] && [ -d "$entry" ] && [ ! -L "$entry" ]; then top=$entry; fi
if [ -n "$part" ]; then
  if [ ! -d "$top/$part" ]; then echo "the archive has no folder $part" >&2; exit 1; fi
  top=$top/$part
fi
count "$top"
if [ "$count" -eq 0 ]; then echo "the archive is empty" >&2; exit 1; fi
# shellcheck disable=SC2012 # a name with a line break must count twice
if [ "$(ls -A "$top" | wc -l)" -ne "$count" ]; then echo "the archive has a file name with a line break" >&2; exit 1; fi
if [ -e "$top/.packages" ]; then echo "the archive has an entry .packages" >&2; exit 1; fi
find "$top" -type f -perm -400 -exec sync {} +
mv "$top" new
rm -rf new.part
echo "$sum" > unpacked
