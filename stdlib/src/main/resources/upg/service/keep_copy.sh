# Copies $target to $copy, or marks it as absent. `prove_absent` is that of `package.absence_proof`.
umask 077
if [ -e "$copy" ] || [ -e "$copy.none" ]; then exit; fi
mkdir -p "$(dirname -- "$copy")"
if [ -f "$target" ]; then
  # Not `cp -p`, which fails if this file system can't take an ACL.
  cp -f -- "$target" "$copy.part"
  if [ "$(id -u)" = 0 ]; then chown "$(stat -L -c %u:%g -- "$target")" "$copy.part"; fi
  chmod "$(stat -L -c %a -- "$target")" "$copy.part"
  sync "$copy.part"
  mv -- "$copy.part" "$copy"
else
  prove_absent "$target"
  echo absent > "$copy.none"
  sync "$copy.none"
fi
sync "$(dirname -- "$copy")"
