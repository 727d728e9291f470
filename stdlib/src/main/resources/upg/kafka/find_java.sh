# Takes `pid`, UNIT, START, and the function `manager`, which runs systemctl.
set -f
with_files() {
  printf '%s\n' "$1"
  for file in $(printf '%s\n' "$1" | tr -cs 'A-Za-z0-9_./@+~-' '\n' | sed "s,^~/,$HOME/," | awk '!seen[$0]++'); do
    if [ -f "$file" ] && [ -r "$file" ] && [ "$(head -c 512 "$file" | tr -d -c '\0' | wc -c)" -eq 0 ]; then
      head -c 65536 "$file" | sed '/^[[:space:]]*#/d'
      echo
    fi
  done
}
# shellcheck disable=SC2020 # each separator becomes a line end
last() { printf '%s\n' "$2" | tr -d "\"'\r" | tr ' \t;' '\n\n\n' | sed -n "s/^Environment=//; s/^$1=//p" | tail -n 1; }
home=$(printenv JAVA_HOME) search=$PATH text=$START
if [ -n "$UNIT" ]; then
  text=$(for property in Environment EnvironmentFiles ExecStart; do manager show --property $property -- "$UNIT"; done 2>/dev/null)
  manager=$(manager show-environment 2>/dev/null)
  home=$(last JAVA_HOME "$manager") search=$(last PATH "PATH=/usr/local/bin:/usr/bin:/bin $manager")
fi
# Only lines that run or source something lead to further files.
text=$(with_files "$text")
text="$text $(with_files "$(printf '%s\n' "$text" | sed -En 's/^[[:space:]]*(\.|source|exec)[[:space:]]+([^[:space:]]*).*/\2/p' | tr -d "\"'")")"
own=$(last JAVA_HOME "$text" | sed "s,^~/,$HOME/,; s,^[$]{*HOME}*/,$HOME/,")
own_search=$(last PATH "$text" | sed "s,[$]{*PATH}*,$search,")
case $own in /*) home=$own ;; esac
[ -z "$own_search" ] || search=$own_search
case $text in *kafka-server-start*|*kafka-run-class*) known=true ;; *) known=false ;; esac
case $own$own_search in */*) known=true ;; esac
case $own in *[\$\`]*) known=false ;; /*) ;; *) case $own_search in *[\$\`]*) known=false ;; esac ;; esac
$known || echo unknown
if ! $known && running=$({ tr '\0' '\n' < "/proc/$pid/environ"; } 2>/dev/null | grep -E '^(JAVA_HOME|PATH)='); then
  home=$(last JAVA_HOME "$running") search=$(last PATH "$running")
fi
case $home in *[\$\`]*) exit 0 ;; ?*) echo "$home"; exit 0 ;; esac
java=$(PATH=$search; command -v java) || { ! $known || echo "$search"; exit 0; }
case $java in */bin/java) ;; *) java=$(readlink -f "$java") ;; esac
printf '%s\n' "$java" | sed -n 's,^/bin/java$,/,p; s,/bin/java$,,p'
