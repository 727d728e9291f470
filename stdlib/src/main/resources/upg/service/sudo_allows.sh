# Exits with 0 if sudo runs the arguments as $user without a password.
if [ "$(id -u)" = 0 ]; then command -v sudo > /dev/null || exit 1; exit 0; fi
# With `listpw=always`, the list needs a password although a command doesn't.
if ! rules=$(LC_ALL=C sudo -n -l 2>/dev/null); then
  if [ "$1" = systemctl ]; then set -- systemctl --version; else set -- true; fi
  sudo -n -u "$user" "$@" > /dev/null 2>&1 || exit 1
  exit 0
fi
if "$exactly"; then
  if [ "$user" = root ]; then sudo -n -l "$@"; else sudo -n -l -u "$user" "$@"; fi > /dev/null 2>&1 || exit 1
fi
program=$(basename -- "$1")
shift
printf '%s\n' "$rules" | awk -v user="$user" '
  /^ +\(/ { count++ }
  !count { if (/!authenticate/) default_tag = "NOPASSWD"; next }
  { sub(/^ +/, ""); entry[count] = entry[count] $0 " " }
  END {
    for (i = 1; i <= count; i++) {
      users = items = entry[i]; sub(/ *[:)].*/, "", users); sub(/^[^)]*\) */, "", items); gsub(/\\,/, "\001", items)
      if (users !~ "[( ](ALL|[%#+][^,]*|" user ")(,|$)") continue
      tag = default_tag == "" ? "PASSWD" : default_tag
      total = split(items, item, ", ")
      for (j = 1; j <= total; j++) {
        for (rule = item[j]; match(rule, /^[A-Z_]+(: |=[^ ]* )/); rule = substr(rule, RLENGTH + 1)) {
          if (rule ~ /^(NO)?PASSWD:/) tag = substr(rule, 1, RLENGTH - 2)
        }
        gsub(/\001/, ",", rule); gsub(/\\/, "", rule)
        if (rule !~ /^!/) print tag, rule
      }
    }
  }' | {
  decision=PASSWD
  while read -r tag path arguments; do
    # shellcheck disable=SC2254 # rules are patterns
    case $path in ALL|*/|^*) ;; *) case $program in $(basename -- "$path")) ;; *) continue ;; esac ;; esac
    # shellcheck disable=SC2254
    case $arguments in
      '') ;;
      '""') [ $# = 0 ] || continue ;;
      ^*) ! "$exactly" || printf '%s\n' "$*" | grep -Eq -- "$arguments" || continue ;;
      *) if "$exactly"; then case "$*" in $arguments) ;; *) continue ;; esac; fi ;;
    esac
    decision=$tag
  done
  [ "$decision" = NOPASSWD ]
}
