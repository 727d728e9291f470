# Calls `save` for a new file in $directory, through $container if there is one, and prints its path.
mkdir -p "$directory"
# A backup job may use the same name.
while
  file=$(cd "$directory" && pwd)/snapshot-$(date -u +%Y%m%d-%H%M%S).db
  [ -e "$file" ] || [ -e "$file.part" ] || [ -L "$file.part" ]
do sleep 1; done
if [ -z "$container" ]; then
  save "$file"
else
  part=$(mktemp "$file.XXXXXX")
  # Containers may share their /tmp.
  inner=/tmp/upg-$(basename "$part")
  # etcd's image has no `rm`, so an empty file replaces the copy.
  trap ': > "$part"; "$engine" cp "$part" "$container:$inner" || echo "could not empty $inner" >&2; rm "$part"' EXIT
  save "$inner"
  "$engine" cp "$container:$inner" "$part"
  sync "$part"
  mv "$part" "$file"
fi
echo "$file"
