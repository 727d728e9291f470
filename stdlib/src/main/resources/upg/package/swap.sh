# Swaps in what was unpacked from $archive, or a copy of the kept version $restored, and records $sum. Keeps $keep old versions.
# The arguments are the files to carry over.
set -eu
# An attempt whose job was lost may still be running. Not every node or file system has locks.
if [ -d .packages ]; then exec 9< .packages; fi
if ! flock 9 2>/dev/null; then exec 9<&-; fi
exists() { [ -e "$1" ] || [ -L "$1" ]; }
discard() { rm -rf .packages/gone && mv "$1" .packages/gone && rm -rf .packages/gone; }
# .packages/swap is there while entries are moved: `entries` names them, `new` holds those not yet moved in, `old` those moved out.
# So where an entry lies tells how far it got; undoing it takes renames only, and may itself be cut and repeated.
# What was unpacked goes back to where it was, unless something newer is there, so that the swap may be tried again. Once it is
# gone from here, all else was undone before.
undo() {
  if [ -d .packages/swap/new ]; then
    while IFS= read -r name; do
      if ! exists ".packages/swap/new/$name" && exists "./$name"; then
        mv "./$name" ".packages/swap/new/$name" || return 1
      fi
      if exists ".packages/swap/old/$name"; then
        if exists "./$name"; then echo "$name is in the way of the old one in .packages/swap/old" >&2; return 1; fi
        mv ".packages/swap/old/$name" "./$name" || return 1
      fi
    done < .packages/swap/entries
  fi
  # Only an empty `old` proves that every entry is back.
  if exists .packages/swap/old && ! rmdir .packages/swap/old; then return 1; fi
  if [ -d .packages/swap/new ] && [ ! -d .packages/new ]; then mv .packages/swap/new .packages/new || return 1; fi
  discard .packages/swap
}
# .packages/swapped: all entries were moved, what is left is to say so.
finish() {
  if [ -d .packages/swapped/old ] && ! rmdir .packages/swapped/old 2>/dev/null; then
    old=.packages/old-$(date +%Y%m%d-%H%M%S)
    for dir in "$old"*; do if exists "$dir"; then old=$dir+; fi; done
    # Named before it is there: a name of nothing is no previous version.
    case $(cat .packages/swapped/sum) in
      again*) rm -f .packages/previous ;;
      *) basename "$old" > .packages/previous && sync .packages/previous ;;
    esac
    if [ -f .packages/swapped/before ]; then
      printf '\n%s %s' "$(basename "$old")" "$(cat .packages/swapped/before)" >> .packages/history && sync .packages/history
    fi
    mv .packages/swapped/old "$old"
  fi
  cp .packages/swapped/sum .packages/current.part
  sync .packages/current.part
  mv .packages/current.part .packages/current
  discard .packages/swapped
}
# .packages/replaced has the sum, a sample of the file that the largest changed file replaces, and its name. `_state` reads it too.
sample() { if [ -f "$1" ] && [ -r "$1" ]; then wc -c < "$1"; head -c 1048576 "$1"; fi | sha256sum; }
is_reverted() {
  { read -r of && read -r before && IFS= read -r file; } 2>/dev/null < .packages/replaced &&
    [ "$of" = "$sum" ] && [ "$(sample "$file")" = "$before" ]
}
# Copies a file into the new version. Nothing is written through a link, which may lead anywhere.
carry() {
  case /$1/ in */../*|*/./*|//*) echo "can't carry $1: it must be a name below this folder" >&2; exit 1 ;; esac
  # What the new version has no part of stays where it is.
  if ! exists "$1" || ! exists ".packages/new/$(printf '%s\n' "$1" | cut -d / -f 1)"; then return 0; fi
  copy=.packages/new/$1
  above=$(dirname "$copy")
  while ! exists "$above"; do above=$(dirname "$above"); done
  case $(cd "$above" 2>/dev/null && pwd -P)/ in
    "$(pwd -P)"/.packages/new/*) ;;
    *)
      # shellcheck disable=SC3013 # -ef is in POSIX.1-2024
      if [ -z "$archive" ] || [ "$1" -ef "$copy" ]; then return 0; fi
      echo "can't carry $1: in the archive, its directory is a file or a link to another place" >&2
      exit 1 ;;
  esac
  # An old version has an outdated copy, which must not be merged with the present one.
  if [ -z "$archive" ] || [ -L "$1" ]; then rm -rf "$copy"; fi
  if exists "$copy"; then
    find "$copy" -type l | while IFS= read -r link; do
      if exists "$(printf '%s\n' "$link" | cut -d / -f 3-)"; then rm -f "$link"; fi
    done
  fi
  mkdir -p "$(dirname "$copy")"
  cp -RPpf "$1" "$(dirname "$copy")/"
  find "$copy" -type f -perm -400 -exec sync {} +
}
leave() {
  status=$?
  trap - EXIT
  trap '' HUP INT TERM
  if [ -d .packages/swap ]; then
    if undo; then echo "the old version was restored" >&2
    else echo "the old version could not be restored; the missing files are in .packages/swap/old" >&2; fi
  fi
  exit "$status"
}
trap leave EXIT
trap 'exit 129' HUP
trap 'exit 130' INT
trap 'exit 143' TERM

if [ -d .packages/swap.part/new ] && [ ! -d .packages/new ]; then mv .packages/swap.part/new .packages/new; fi
if [ -d .packages/swap ]; then undo; fi
if [ -d .packages/swapped ]; then finish; fi
if [ "$(cat .packages/current 2>/dev/null)" != "$sum" ] || { [ -d .packages/new ] && is_reverted; }; then
  if [ -n "$restored" ]; then
    if [ ! -d ".packages/$restored" ]; then echo "there is no $restored below .packages any more" >&2; exit 1; fi
    rm -f .packages/unpacked
    rm -rf .packages/new .packages/new.part
    cp -RPp ".packages/$restored" .packages/new.part
    find .packages/new.part -type f -perm -400 -exec sync {} +
    mv .packages/new.part .packages/new
  fi
  # The check before a later swap takes these files for the server's.
  if [ -f .packages/unpacked ]; then
    { if [ -f .packages/installed ]; then cat .packages/installed; fi; (cd .packages/new && find . ! -type d); } | sort -u > .packages/installed.part
    sync .packages/installed.part
    mv .packages/installed.part .packages/installed
  fi
  # From here on what is unpacked is no longer what was in the archive; whoever begins anew must unpack it again.
  rm -f .packages/unpacked
  for file; do carry "$file"; done
  before='' after=''
  (cd .packages/new && find . -type f -perm -400 -exec wc -c {} +) | sort -rn | sed -n '1,20s,^ *[0-9]* [.]/,./,p' | while IFS= read -r file; do
    # Not `break`, which could end `sed` with SIGPIPE.
    [ "$before" = "$after" ] || continue
    before=$(sample "$file") after=$(sample ".packages/new/$file")
    [ "$before" = "$after" ] || printf '%s\n' "$sum" "$before" "$file"
  done > .packages/replaced.part
  mv .packages/replaced.part .packages/replaced
  rm -rf .packages/swap.part
  mkdir .packages/swap.part .packages/swap.part/old
  ls -A .packages/new > .packages/swap.part/entries
  echo "$sum" > .packages/swap.part/sum
  echo "$(cat .packages/previous 2>/dev/null || echo -) $(cat .packages/current 2>/dev/null)" > .packages/swap.part/before
  sync .packages/swap.part/entries .packages/swap.part/sum .packages/swap.part/before
  mv .packages/new .packages/swap.part/new
  mv .packages/swap.part .packages/swap
  while IFS= read -r name; do
    if exists "./$name"; then mv "./$name" ".packages/swap/old/$name"; fi
    mv ".packages/swap/new/$name" "./$name"
  done < .packages/swap/entries
  mv .packages/swap .packages/swapped
  finish
fi
rm -f .packages/unpacked
rm -rf .packages/new
for file in .packages/*.tar .packages/*.tar.* .packages/*.tgz .packages/*.part; do
  if [ -f "$file" ] && [ "$file" != ".packages/$archive" ]; then rm -f "$file"; fi
done
count=0
for dir in .packages/old-*; do if [ -d "$dir" ]; then count=$((count + 1)); fi; done
for dir in .packages/old-*; do
  [ "$count" -gt "$keep" ] || break
  # The names follow the node's clock, which may have been set back.
  if [ "$keep" -gt 0 ] && [ "$dir" = ".packages/$(cat .packages/previous 2>/dev/null)" ]; then continue; fi
  # `rm` would empty whatever is mounted there.
  if ! mounts=$(cut -d ' ' -f 2 /proc/self/mounts | sed 's,.*, &/,'); then echo "kept $dir: it may have a mount point" >&2; break; fi
  escaped=$(printf '%s\n' "$(pwd -P)/$dir/" | sed 's/\\/\\134/g; s/ /\\040/g; s/\t/\\011/g')
  case $mounts in *" $escaped"*) continue ;; esac
  rm -rf "$dir"
  count=$((count - 1))
done
