# Prints the kind, source, name and value of each option that matches $NAMES, with tabs between them.
tab=$(printf '\t')
exec 3>&1
unread() { echo "unread$tab$1" >&3; }
# One command a line, without comments and quotes.
commands() {
  awk '/^[ \t]*[#;]/ { next }
    { while (sub(/\\$/, "") && (getline more) > 0) $0 = $0 " " more
      sub(/[ \t]#.*/, ""); gsub(/["\047\r]/, ""); gsub(/[()`;]/, " ; "); print }'
}
options() {
  commands | KIND=$1 SOURCE=$2 awk '{
    for (i = 1; i <= NF; i++) for (word = $i; word != ""; word = at ? substr(word, at + 1) : "") {
      at = index(word, "="); name = at ? substr(word, 1, at - 1) : word
      if (name !~ ENVIRON["NAMES"] || !at && name !~ /^-/) continue
      value = at ? substr(word, at + 1) : $(i + 1) ~ /^([-;&|]|[0-9]?[<>])/ ? "" : $(i + 1)
      if (tolower(name) ~ /pass|secret|token/ && tolower(name) !~ /tokens/ || value ~ "://[^/]*@") value = "(hidden)"
      printf "%s\t%s\t%s\t%s\t.\n", ENVIRON["KIND"], ENVIRON["SOURCE"], name, value
      break
    }
  }' >&3
}
replacement() {
  [ -z "$REPLACED" ] || printf '%s\n' "$REPLACED" | while IFS=$tab read -r target text; do
    if [ "$(readlink -m -- "$target")" = "$(readlink -m -- "$1")" ]; then printf '%s ;\n' "$text"; fi
  done
}
content() {
  if [ -n "$REPLACED" ] && replacement "$1" | grep .; then
    # shellcheck disable=SC2094 # `options` only prints the name
    if [ -r "$1" ]; then options replaced "$1" < "$1"; fi
  elif ! cat -- "$1" 2>/dev/null; then
    case $(cat -- "$1" 2>&1) in *'No such file'*|*' a directory'*) ;; *) unread "$1" ;; esac
  fi
}
# The files that the commands read. With an argument, also the scripts that they run.
named() {
  commands | awk '{
    for (i = 1; i <= NF; i++) {
      if ($i ~ /^-|[$]/) continue
      for (before = i - 1; before > 0 && $before ~ /^-[a-z]+$/; ) before--
      file = $i; sub(/^[.]\//, "", file)
      print (before && $before ~ /^([.<]|source|(.*\/)?(cat|(ba|da)?sh))$/ ? "read " : "run ") file
    }
  }' | while read -r how file; do
    case $file in /dev/*|/proc/*|/sys/*) continue ;; /*) ;; *) file=$PWD/$file ;; esac
    if [ "$how" = read ] && { [ ! -r "$file" ] || [ ! -s "$file" ] || grep -sIq '' -- "$file"; }; then echo "$file"
    elif [ $# = 1 ] && [ -f "$file" ] && [ "$(head -c 2 -- "$file" 2>/dev/null | tr -d '\0')" = '#!' ]; then echo "$file"; fi
  done
}
command_line() {
  printf '%s\n' "$2" | options option "$1"
  printf '%s\n' "$2" | named scripts | while read -r script; do
    content "$script" | options option "$script"
    content "$script" | named | while read -r part; do content "$part" | options option "$part"; done
  done
}
if [ -n "$engine" ]; then
  "$engine" container inspect --format "$format" -- "$container" | options container 'its container' || unread 'the container'
fi
if [ -n "$unit" ]; then
  set -- show --property Id,LoadState,ExecStart,Environment,EnvironmentFiles,WorkingDirectory,FragmentPath,DropInPaths,NeedDaemonReload -- "$unit"
  state=$(systemctl "$@") || exit 1
  manager=/etc/systemd/system
  case $state in *LoadState=not-found*)
    state=$(XDG_RUNTIME_DIR="/run/user/$(id -u)" systemctl --user "$@" 2>/dev/null) manager=~/.config/systemd/user
    echo 'user unit' ;;
  esac
  case $state in *LoadState=loaded*) ;; *) unread "the unit $unit" ;; esac
  property() { printf '%s\n' "$state" | sed -n "s/^$1=//p"; }
  cd "$(property WorkingDirectory | sed 's/^!//' | grep .)" 2>/dev/null || cd / || exit 1
  command_line 'its unit' "$(property ExecStart | sed 's/.*argv\[\]=//; s/ ; ignore_errors=.*//')"
  property Environment | options variable 'its unit'
  for file in $(property EnvironmentFiles | sed 's/ (ignore_errors=.*//'); do content "$file" | options variable "$file"; done
  # systemd reads edited files when it is reloaded, which a package or a reboot does too.
  for file in $(property FragmentPath) $(property DropInPaths) "$manager/$(property Id)".d/*.conf \
      $(printf '%s\n' "$REPLACED" | cut -f 1 | grep -F "/$(property Id)"); do
    [ "$(property NeedDaemonReload)" = yes ] || [ -n "$(replacement "$file")" ] || continue
    content "$file" | options option "$file"
    for part in $(content "$file" | commands | sed -n 's/^ *EnvironmentFile=-\{0,1\}\([^ ]*\).*/\1/p'); do
      content "$part" | options option "$part"
    done
  done
elif "$is_plain"; then
  if [ -n "$pid" ]; then
    { tr '\n\0' '  ' < "/proc/$pid/cmdline" && echo && tr '\n\0' ' \n' < "/proc/$pid/environ"; } 2>/dev/null |
      options process 'the running process' || [ ! -e "/proc/$pid" ] || unread 'the environment of the running process'
  fi
  cd "$home" 2>/dev/null || unread "$home"
  env -u NAMES -u REPLACED | options option 'the login shell'
  command_line 'its start command' "$start_command"
fi
echo end
