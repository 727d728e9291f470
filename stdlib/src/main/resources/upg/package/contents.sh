# Prints what must not be moved below the entries of $into that would be replaced. The new files are on standard input, or in $source.
incoming=$(cat)
if [ ! -e "$into" ]; then exit; fi
cd "$into" > /dev/null || exit 1
if [ -d "$source" ]; then
  incoming=$(cd "$source" && { find . -type d | sed 's,$,/,' && find . ! -type d; } | cut -c 3-) || exit 1
fi
set -f
IFS='
'
set --
for name in $(printf '%s\n' "$incoming" | cut -d / -f 1 | sort -u); do
  if [ -e "./$name" ] || [ -L "./$name" ]; then set -- "$@" "./$name"; fi
done
if [ $# = 0 ]; then exit; fi
# A process may exit meanwhile, so ls may fail. Standard output and error are logs.
# shellcheck disable=SC2012 # one process reads all links
written=$(set +f; ls -ln /proc/[0-9]*/fd/ 2>/dev/null | sed -n '/ [12] -> /!s,^l.w[^/]* -> /,/,p')
mounts=$(cut -d ' ' -f 2 /proc/self/mounts 2>/dev/null | sed 's/\\040/ /g; s/\\011/\t/g; s/\\134/\\/g')
# Prints the paths on standard input that are below a directory, with a prefix in its place.
below() { DIRECTORY=$(cd "$1" && pwd -P) PREFIX=$2 awk '
  BEGIN { directory = ENVIRON["DIRECTORY"]; sub(/\/?$/, "/", directory) }
  index($0, directory) == 1 { print ENVIRON["PREFIX"] substr($0, length(directory) + 1) }'; }
# Each line has a kind and a path.
facts=$(
  printf '%s\n' "$incoming" | sed 's/^/new /'
  printf '%s\n' "$carried"
  printf '%s\n' "$written" | below . 'written '
  printf '%s\n' "$mounts" | below . 'mount '
  find "$@" -prune > /dev/null || exit 1
  # This one also fails for a closed directory, or a file that was deleted meanwhile.
  # shellcheck disable=SC2016 # the inner shell expands it
  find "$@" -type f -perm -100 -exec printf 'executable %s\n' {} + -o -type f -exec printf 'file %s\n' {} + \
    -o -type d -exec sh -c 'for one; do [ -r "$one" ] && [ -x "$one" ] || echo "closed $one"; done' sh {} + 2>/dev/null
  find "$@" -type l 2>/dev/null | while IFS= read -r link; do
    if [ -d "$link" ]; then
      printf '%s\n' "$written" | below "$link" "written $link/"
      find "$link/" -maxdepth 3 -type f 2>/dev/null | sed 's,//,/,; s/^/linked /'
    elif [ -x "$link" ]; then
      echo "executable $link"
    fi
  done
  true
) || exit 1
# Reads the paths that earlier archives have installed.
classify() {
  { sed 's/^/earlier /'; printf '%s\n' "$facts"; } | awk "$classifier" | while IFS=' ' read -r kind path; do
    # After `chmod -R`, any file is executable. A program starts with `#!` or the mark of ELF, or can't be read.
    if [ "$kind" = executable ]; then
      [ -s "./$path" ] || continue
      case $(od -An -N4 -tx1 < "./$path" 2>/dev/null | tr -d ' ') in 2321*|7f454c46|'') kind=program ;; *) continue ;; esac
    fi
    printf '%s\n' "$kind $PWD/$path"
  done
}
earlier() { if [ -f .packages/installed ]; then cat .packages/installed; fi; }
found=$(earlier | classify) || exit 1
# Before 0.4.0, upg kept no such list, but it keeps the last archive.
if [ -n "$found" ]; then
  found=$({
    earlier
    find .packages/ -maxdepth 1 -type f \( -name '*.tar*' -o -name '*.tgz' \) -exec tar -tf {} \; 2>/dev/null |
      sed -n 's,^[.]/,,; p; s,^[^/]*/,,p; s,^[^/]*/,,p'
    true
  } | classify) || exit 1
fi
printf '%s\n' "$found"
