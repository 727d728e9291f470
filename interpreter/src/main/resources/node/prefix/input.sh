# Moves the command's input to a buffer of its own if /dev/stdin would be wrong. On Linux, another user can't open the SSH user's
# buffer, and a file opens at its start, which may hold the command and its environment.
# shellcheck disable=SC2154 source-path=SCRIPTDIR # upg sets upg_i to `short` for text that fits in a buffer.
. ./newline.sh
. ./../buffer.sh

upg_copy_input() {
  if [ "$upg_i" = short ]; then
    while IFS="" TMOUT="" read -r upg_line; do
      printf '%s\n' "$upg_line" || return
    done
    printf %s "$upg_line"
  elif [ -p /proc/self/fd/6 ]; then
    # The subshell hides cat from the command's `wait`.
    (cat <&7 2>/dev/null 6<&- &) 7<&0
  else
    cat
  fi
}

if { [ -f /proc/self/fd/0 ] || ! [ -r /proc/self/fd/0 ]; } && upg_buffer "" 2>/dev/null; then
  upg_copy_input >/proc/self/fd/6 || exit 126
  exec <&6
fi
exec 6<&-
