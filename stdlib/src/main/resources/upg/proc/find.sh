# Prints the ID and the parent of each process that `proc.find` describes. That defines `has_command_line` and `is_in_folder`.

# Not in a subshell: that would cost a process for each folder and candidate.
resolve() {
  case $folder in /*) place=$folder ;; *) place=$real/$folder ;; esac
  if cd "$place" 2>/dev/null && cd -P .; then place=$PWD; fi
  cd /proc || exit 1
}
# Each takes a directory, and then the folders.
is_one_of() {
  directory=$1
  shift
  for folder; do
    resolve
    case $directory in "$place"|"$place (deleted)") return 0 ;; esac
  done
  return 1
}
is_below() {
  directory=$1
  shift
  for folder; do
    resolve
    case $directory in "$place/"*) return 0 ;; esac
    case $folder in /*) case $directory/ in "$place/"*) return 0 ;; esac; [ "$place" != / ] || return 0 ;; esac
  done
  return 1
}
# Not `ps`, which reads several files of every process, even with -p.
cd /proc || exit 1
# `comm` names a script, and the program of another user's process.
# shellcheck disable=SC2012 # one process reads all links
files=$(if $any_program; then printf '%s/comm\n' [0-9]*; else
  grep -lsxF -e "$programs" [0-9]*/comm
  ls -ln [0-9]*/exe 2>/dev/null
fi | PROGRAMS=$programs LC_ALL=C awk '
  BEGIN { count = split(ENVIRON["PROGRAMS"], programs, "\n") }
  {
    sub(/(;[0-9a-f]+|[.]dpkg-[a-z]+)? \(deleted\)$/, "")
    found = /^[0-9]+\/comm$/
    for (i = 1; i <= count; i++) if (index($0 "//", "/" programs[i] "//")) found = 1
    sub(/\/.*/, ""); sub(/.* /, "")
    if (found) print $0 "/status", $0 "/cmdline"
  }' | sort -nu)
# A process may exit meanwhile, so grep may exit with 2.
# shellcheck disable=SC2086 # a list of files
all=$({ LC_ALL=C grep -as '' /dev/null $files; [ $? -le 2 ]; } | tr '\0' ' ' | REGEX=$regex LC_ALL=C awk -F / '
  /^[0-9]*\/status:PPid:/ { ids[++count] = $1; parents[$1] = $0; sub(/.*[^0-9]/, "", parents[$1]) }
  /^[0-9]*\/cmdline:/ { lines[$1] = lines[$1] substr($0, index($0, ":") + 1) " " }
  END {
    for (i = 1; i <= count; i++) {
      line = lines[ids[i]]
      if (sub(/ +$/, " ", line) && line ~ ENVIRON["REGEX"]) print ids[i] "\n" parents[ids[i]] "\n" line
    }
  }') || exit 1
# Not `read`, which takes a system call for each byte of a class path.
set -f
IFS='
'
# shellcheck disable=SC2086 # three lines for each process
set -- $all
while [ $# -ge 3 ]; do
  pid=$1 parent=$2 args=$3
  shift 3
  has_command_line "$args" || continue
  if $anywhere && ! $by_folder; then
    echo "$pid $parent"
  elif ! cwd=$(readlink "/proc/$pid/cwd"); then
    $by_folder || continue
    # A process that exits loses its command line before its working directory.
    if [ "$(grep -acs '' "/proc/$pid/cmdline")" = 0 ] || [ ! -e "/proc/$pid" ]; then continue; fi
    echo "process $pid may be $what, but its working directory can't be read; connect as the user it runs as" >&2
    exit 1
  elif $by_folder; then
    if is_in_folder "$cwd"; then echo "$pid $parent"; fi
  else
    program=$(readlink "/proc/$pid/exe")
    # A replaced program that was mounted by itself, as for systemd's ExecPaths, has lost its name.
    if [ "$program" = "/ (deleted)" ]; then
      program=$(readlink -f "$(PATH=$PATH:/usr/sbin; command -v -- "$(printf '%s\n' "$args" | cut -d ' ' -f 1)")")
    fi
    case " $cwd/ $program $args" in *[\ =:]"$home"/*|*[\ =:]"$real"/*) echo "$pid $parent" ;; esac
  fi
done
