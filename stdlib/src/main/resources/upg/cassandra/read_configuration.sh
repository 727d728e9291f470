# Takes `pid`, the `root` of the node's files, and the patterns KEYS and LOGGED: see `_config`.
arguments=$({ tr '\0' '\n' < "/proc/$pid/cmdline"; } 2>/dev/null)
directories() {
  printf '%s\n' "$arguments" | sed -nE '/^-(cp|classpath)$/{n;p;}' | tr : '\n' | sed '/[.]jar$/d'
  printf '%s\n' conf /etc/cassandra/conf /etc/cassandra
}
directories | while read -r directory; do
  [ -e "$root$directory/cassandra.yaml" ] || [ -e "$root$directory/cassandra-env.sh" ] || continue
  # shellcheck disable=SC3013 # POSIX has -ef since 2024
  if [ "$root$directory" -ef conf ]; then echo directory=conf; else echo "directory=$directory"; fi
done | sed -n 1p
{
  printf '%s\n' "$arguments" | sed -n 's,^-Dcassandra[.]config=file:/*,/,p'
  directories | sed 's,$,/cassandra.yaml,'
} | sed "s,^,$root," | while read -r file; do if [ -r "$file" ]; then echo "$file"; fi; done | sed -n 1p | while read -r file; do
  echo "file=$file"
  awk '
    { sub(/[ \t\r]*((^|[ \t])#.*)?$/, ""); gsub(/["\047]/, ""); name = value = $0; sub(/^[ -]*/, "", name); sub(/ *:.*/, "", name); sub(/^[^:]*: */, "", value) }
    /^[a-z]/ { top = name }
    /^ / && name != "class_name" { name = top "." name }
    name == "class_name" { name = top }
    top == "data_file_directories" && /^ *- / { sub(/^ *- */, ""); value = directories = directories " " $0; name = top }
    value != "" && name ~ "^(" ENVIRON["KEYS"] ")(_in_ms)?$" { print name "=" value }
  ' "$file"
done
for log in "/proc/$pid"/fd/*; do
  case $(readlink "$log") in */system.log)
    # shellcheck disable=SC2020 # each separator becomes a line end
    grep -a 'Node configuration:' "$log" | tail -n 1 | tr ';[' '\n\n' | sed -nE "s/^ ?(($LOGGED)(_in_ms)?=)/\1/p"
    # A process that has only just started hasn't logged its configuration, so the last lines are its predecessor's.
    [ "$(ps -o etimes= -p "$pid")" -ge 30 ] 2>/dev/null || break
    grep -aoE 'Node configuration:|(Stopping transports as|Not joining ring as|Node is not yet bootstrapped) [^.]*' "$log" |
      tail -n 1 | sed -nE '/ (as|yet) /s/^/halted=/p'
    break ;;
  esac
done
printf '%s\n' "$arguments" | sed -nE 's/^-Dcassandra[.](start_native_transport=|native_transport_port=)/\1/p'
