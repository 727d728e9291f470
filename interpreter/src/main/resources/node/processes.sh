# Prints the process table. On Linux it starts no process, so it works on a host that has run out of them.
if [ -r /proc/self/stat ]; then
  for upg_file in /proc/[0-9]*/stat; do
    { IFS="" read -r upg_line <"$upg_file"; } 2>/dev/null && printf '%s\n' "$upg_line"
  done
else
  ps -A -o pid= -o ppid= -o pgid= -o stat=
fi
:
