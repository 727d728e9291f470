# Only what an upgrade replaces. A backup of upg 0.3.0 also has whatever else was in this directory.
(
  cd "$copy/program" || exit
  # shellcheck disable=SC2086 # A list of plain names.
  if "$binaries"; then set -- dolphindb dolphindb.dos ./*.so ./*.so.* $program_folders; else set -- plugins; fi
  for entry; do if [ -e "$entry" ] || [ -L "$entry" ]; then printf '%s\n' "$entry"; fi; done
) | while IFS= read -r entry; do
  # `cp` would write through a link.
  (cd "$copy/program" && find "$entry" ! -type d) | while IFS= read -r file; do if [ -L "$file" ]; then rm -f "$file"; fi; done
  cp -RPpf "$copy/program/$entry" ./
done
find . \( -name clusterDemo -o -name local8848 -o -name upg-backup -o -name log \) -prune -o -type f -perm -400 -exec sync {} +
while IFS= read -r folder; do
  name=$(printf '%s\n' "$folder" | cut -d = -f 1)
  path=$(printf '%s\n' "$folder" | cut -d = -f 2-)
  # A link stays, also if an interrupted restore has moved its target away.
  if [ -L "$path" ]; then path=$(readlink -f "$path"); else path=$(dirname "$path")/$(basename "$path"); fi
  rm -rf "$path.upg-restoring"
  cp -Rp "$copy/metadata/$name" "$path.upg-restoring"
  find "$path.upg-restoring" -type f -perm -400 -exec sync {} +
  # An earlier one may be the only copy of the newest metadata.
  replaced=$path.upg-replaced
  while [ -e "$replaced" ]; do replaced=$replaced+; done
  if [ -e "$path" ]; then mv "$path" "$replaced"; fi
  mv "$path.upg-restoring" "$path"
done < "$copy/folders"
