# The arguments are the directories of metadata, as NAME=PATH.
copy=upg-backup/$stamp
rm -rf "$copy" "$copy.part"
mkdir -p "$copy.part/program" "$copy.part/metadata"
for entry in ./* ; do
  case $entry in ./*.log|./*.nohup) ;; *) [ -d "$entry" ] || cp -RPp "$entry" "$copy.part/program/" ;; esac
done
for entry in $program_folders; do [ ! -d "$entry" ] || cp -RPp "$entry" "$copy.part/program/"; done
if [ -d clusterDemo/config ]; then cp -Rp clusterDemo/config "$copy.part/program/clusterDemo-config"; fi
for folder in "$@"; do
  name=$(printf '%s\n' "$folder" | cut -d = -f 1)
  path=$(printf '%s\n' "$folder" | cut -d = -f 2-)
  if [ -e "$path" ]; then
    cp -RHp "$path" "$copy.part/metadata/$name"
    printf '%s\n' "$folder" >> "$copy.part/folders"
  else
    prove_absent "$path"
    case " $needed " in
      *" $name "*) echo "$path isn't there, and must be saved" >&2; exit 1 ;;
    esac
  fi
done
echo "$versions" > "$copy.part/versions"
find "$copy.part" -type f -perm -400 -exec sync {} +
mv "$copy.part" "$copy"
echo "$stamp" > upg-backup/latest
sync upg-backup/latest
