# Prints the facts of each process that matches $pattern and $home. The arguments are `-e PROGRAM` for each program.
cd /proc || exit 1
is_server() {
  # shellcheck disable=SC2254 # it is a pattern
  case $(tr '\0' ' ' < "$1/cmdline") in $pattern) return 0 ;; esac
  return 1
}
# A replaced program may have a package manager's temporary name. One that was mounted by itself, as for systemd's ExecPaths, has none left.
program_of() {
  link=$(readlink "$1/exe")
  case $link in
    "/ (deleted)") readlink -f "$(PATH=$PATH:/usr/sbin; command -v -- "$(tr '\0 ' '\n' < "$1/cmdline" | sed -n 1p)")" || echo / ;;
    *" (deleted)") printf '%s\n' "$link" | sed 's/ (deleted)$//; s/;[0-9a-f]*$//; s/[.]dpkg-[a-z]*$//' ;;
    *) printf '%s\n' "$link" ;;
  esac
}
owner() {
  { dpkg-query --search "$1" || case $1 in /usr/*) dpkg-query --search "$(echo "$1" | cut -c 5-)" ;; /lib/*) dpkg-query --search "/usr$1" ;; esac; } |
    sed -n '/^diversion/!s/[:,].*//p' | grep . ||
    { name=$(rpm -qf --queryformat '%{NAME}' "$1") && echo "$name"; }
}
ids=$(grep -lsxF "$@" [0-9]*/comm | sed 's,/.*,,')
for pid in $ids; do
  # The rest is slow, above all the search for a package.
  program=$(program_of "$pid")
  [ -z "$program" ] || { echo "$program"; readlink "$pid/cwd"; cat "$pid/cmdline"; } | grep -aF -- "$home" > /dev/null || continue
  parent=$(sed -n 's/^PPid:[^0-9]*//p' "$pid/status")
  if ! is_server "$pid" || { echo "$ids" | grep -qx "$parent" && is_server "$parent"; }; then continue; fi
  group=$(sed -n 's/^\(0:\|.*name=systemd\)://p' "$pid/cgroup" | sort -u | tail -n 1)
  case $group in *docker[-/]*|*libpod-*|*kubepods*) [ "$group" = "$(sed -n 's/^0:://p' self/cgroup)" ] || continue ;; esac
  directory=$(readlink "$pid/cwd" | sed 's/ (deleted)$//')
  printf '%s\n' "process $pid" "user $(stat -c %U "$pid")" "program $program" "directory $directory"
  tr '\0\n' '\n ' < "$pid/cmdline" | sed -E '/cert-auth$/d; /^-.*([Pp]ass|[Ss]ecret|[Tt]oken|cookie|auth$)/{/=/!N;d;}; s/^/argument /'
  tr '\0\n' '\n ' < "$pid/environ" | grep -E -- "^($variables)=" | sed 's/^/variable /'
  # shellcheck disable=SC2012 # one process reads all links
  ls -l "$pid/fd" | sed -n 's/.*socket:\[\([0-9]*\)].*/\1/p' | cat - "$pid/net/tcp" "$pid/net/tcp6" |
    awk 'NF == 1 { own[$1] } $4 == "0A" && $10 in own { sub(/.*:/, "", $2); print "0x" $2 }' | xargs -r printf 'port %d\n'
  case $program in */java|*/python*|*/sh|*/?ash|/|'') file='' ;; *) file=$program ;; esac
  unit=$(echo "$group" | sed -n 's,.*/\([^/]*\)\.service$,\1,p')
  case $group in */user@*) set -- env "XDG_RUNTIME_DIR=/run/user/$(id -u)" systemctl --user ;; *) set -- systemctl ;; esac
  if [ -n "$unit" ] && state=$("$@" show --property MainPID,FragmentPath,SourcePath -- "$unit"); then
    # A supervisor's unit has another main process, and a boot script has none.
    case $(echo "$state" | sed -n 's/^MainPID=//p')/$(cat "$parent/comm")/$unit in
      0/*/rc-local|0/*/cloud-*) ;;
      "$pid"/*|0/*|"$parent"/sh/*|"$parent"/bash/*)
        echo "unit $unit"
        definition=$(echo "$state" | sed -n 's/^SourcePath=//p' | grep . || echo "$state" | sed -n 's/^FragmentPath=//p')
        # The unit's package is the server's only if the program is from a package too.
        if { [ -z "$file" ] || owner "$file" > /dev/null; } && owner "$definition" > /dev/null; then file=$definition; fi ;;
    esac
  fi
  if [ -n "$file" ] && package=$(owner "$file"); then echo "package $package"; fi
done 2>/dev/null
