# Takes the include files as arguments, `pid`, UNIT, START, TOOL, and the function `manager`, which runs systemctl.
show() { echo "$1 $("$2" -version 2>&1 | sed -nE 's/.* version "(1[.])?([0-9]+).*/\2/p' | head -n 1) $2"; }
words() { for file; do if [ -f "$file" ] && [ -r "$file" ]; then grep -I -v '^[[:space:]]*#' -- "$file"; fi; done; }
java_in() { sed -nE 's,.*JAVA_HOME=["'\'']?(/[^"'\'' ;$]*)(["'\'' ;].*)?$,\1/bin/java,p' | tail -n 1; }
process() { { tr '\0' '\n' < "/proc/$pid/$1"; } 2>/dev/null; }
set -f
login=$(echo "JAVA_HOME=$(printenv JAVA_HOME)" | java_in)
next=$(words "$@" | java_in) tool=$next
# shellcheck disable=SC2153 # TOOL is in the environment
[ -n "$tool" ] || tool=$({ echo "JAVA_HOME=$(printenv JAVA_HOME)"; echo "$TOOL"; } | java_in)
if [ -n "$next" ]; then :
elif [ -n "$UNIT" ]; then
  unit=$(manager show --property Environment --property EnvironmentFiles --property SourcePath -- "$UNIT" |
    sed 's,^SourcePath=.*/init[.]d/,EnvironmentFiles=/etc/default/,')
  # shellcheck disable=SC2046 # several files
  next=$({ process environ; echo "$unit"; words $(echo "$unit" | sed -n 's/^EnvironmentFiles=\([^ ]*\).*/\1/p'); } | java_in)
  [ -n "$next" ] || next=$(process cmdline | sed -n '1{/^\/.*java$/p;}')
elif [ -n "$START" ]; then
  next=$({ process environ; echo "JAVA_HOME=$(printenv JAVA_HOME)"; echo "$START"; words "$(echo "$START" | sed 's/^sh //; s/ .*//')"; } | java_in)
else next=$login
fi
[ -n "$next" ] || next=java
show next "$next"
running=$(readlink "/proc/$pid/exe")
case $running in */java) show running "$running" ;; esac
# shellcheck disable=SC2086 # a command with its options
case $(words $TOOL) in *cassandra.in.sh*) show nodetool "$(echo "$tool" | grep . || echo java)" ;; esac
