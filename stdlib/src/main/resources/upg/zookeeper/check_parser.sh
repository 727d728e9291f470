# Arguments: the server's process, the staged jars, and zoo.cfg.
# The parser gets a copy, because with `reconfigEnabled` it writes a backup beside the file. Of the server's options, only switches affect it.
cd "/proc/$1/cwd" 2>/dev/null || { echo "$(id -un) can't inspect the server"; exit; }
started=$(cat "/proc/$1/environ" "/proc/$1/cmdline" | tr '\0' '\n')
jars=$(printf '%s\n' "$started" | sed -nE 's/^CLASSPATH=//p; /^-(cp|classpath|-class-path)$/{n;p;}' | tail -n 1)
[ -n "$jars" ] || { echo 'the server shows no class path'; exit; }
switches=$(printf '%s\n' "$started" | grep -oE -e '-Dzookeeper[.][[:alnum:].]+=(true|false)')
java=$JAVA_HOME/bin/java
[ -n "$JAVA_HOME" ] || java=$(readlink "/proc/$1/exe")
[ -x "$java" ] || java=java
unset JAVA_TOOL_OPTIONS JDK_JAVA_OPTIONS _JAVA_OPTIONS
export CLASSPATH="$2$jars"
scratch=$(mktemp -d) || { echo 'there is no temporary directory'; exit; }
trap 'rm -r "$scratch"' EXIT
run() {
  # shellcheck disable=SC2086 # each switch is one word
  "$java" -Xmx128m -XX:+UseSerialGC -XX:TieredStopAtLevel=1 -XX:-UsePerfData -Dlog4j.configuration=none \
    "-Dlogback.configurationFile=$scratch/logback.xml" $switches "$@"
}
echo '<configuration/>' > "$scratch/logback.xml"
run org.apache.zookeeper.Version > /dev/null || exit
error=$(cat -- "$3" 2>&1 > "$scratch/zoo.cfg") || { echo "rejected $error" | sed 's/ cat:.*:/ its user gets/'; exit; }
cat > "$scratch/Check.java" <<'END'
import org.apache.zookeeper.server.quorum.QuorumPeerConfig;

class Check {
  public static void main(String[] arguments) {
    try {
      new QuorumPeerConfig().parse(arguments[0]);
      System.out.println("accepted");
    } catch (QuorumPeerConfig.ConfigException failure) {
      System.out.println("rejected " + (failure.getCause() == null ? failure.getMessage() : failure.getCause()));
    }
  }
}
END
run "$scratch/Check.java" "$scratch/zoo.cfg" 2>&1 | sed -En '/^(accepted|rejected|[Ee]rror|Exception)/p'
