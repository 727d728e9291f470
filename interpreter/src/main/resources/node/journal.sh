# Keeps the parts of a run's journal that are in no store. Every action is safe to repeat.
#
# Arguments: ACTION RUN [PART LENGTH]
#   save     saves one line of LENGTH characters from stdin. PART, a fencing number or an offset, names its file
#   load     prints all saved lines of the run
#   remove   removes them
upg_dir=${HOME:?}/.upg/unsent/${2:?}
umask 077
if [ "$1" = save ]; then
  mkdir -p "$upg_dir" && cat >"$upg_dir/.$$" || exit
  # A lost connection looks like the end of the input.
  [ "$(($(wc -c <"$upg_dir/.$$")))" -gt "$4" ] && mv -f "$upg_dir/.$$" "$upg_dir/$3" || exit
  # This flushes one file. A plain `sync` would also wait for the database's own writes.
  dd if=/dev/null of="$upg_dir/$3" conv=notrunc,fsync 2>/dev/null || :
elif [ "$1" = load ]; then
  # A closed directory or a broken link must not look like an empty journal.
  for upg_above in "$HOME" "$HOME/.upg" "$HOME/.upg/unsent" "$upg_dir"; do
    [ -e "$upg_above" ] || [ -L "$upg_above" ] || exit 0
    [ -x "$upg_above" ] || exit
  done
  [ -r "$upg_dir" ] || exit
  for upg_file in "$upg_dir"/*; do
    [ ! -f "$upg_file" ] || cat "$upg_file" || exit
  done
else
  rm -rf "$upg_dir"
fi
