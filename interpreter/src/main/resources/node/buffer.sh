# upg_buffer FORMAT
# Opens what printf makes of FORMAT as descriptor 6, without a process and without a named file. Fails where that isn't possible.
#
# A shell backs a here-document with a pipe or an unlinked file, and Linux can reopen either for writing. The text must fit in
# 4096 bytes, the smallest capacity of a pipe (see pipe(7)).
# shellcheck disable=SC2034,SC2059,SC2154 # newline.sh sets upg_n.
upg_buffer() {
  eval "command exec 6<<END$upg_n.${upg_n}END$upg_n" || return
  if [ -p /proc/self/fd/6 ]; then
    read -r upg_line <&6 && printf "$1" >/proc/self/fd/6
  else
    [ -f /proc/self/fd/6 ] && printf "$1" >/proc/self/fd/6 && { [ -z "$1" ] || [ -s /proc/self/fd/6 ]; }
  fi
}
