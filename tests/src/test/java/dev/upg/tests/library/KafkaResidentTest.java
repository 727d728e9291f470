package dev.upg.tests.library;

import static dev.upg.tests.library.KafkaStandIns.assertContains;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.upg.Thorough;
import dev.upg.clusters.script.ScriptFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The JVM that stays on a node to run Kafka's tools. */
class KafkaResidentTest {
  @TempDir
  private Path home;
  private KafkaStandIns kafka;

  @BeforeEach
  void install() throws IOException {
    kafka = new KafkaStandIns(home);
  }

  /** Outside the resident JVM, this tool prints nothing. */
  @Thorough
  @ParameterizedTest
  @CsvSource({"org.apache.kafka.common.utils", "org.apache.kafka.common.utils.internals"})
  void theResidentJvmFindsKafkasExit(String name) throws IOException {
    var source = kafka.file("Exit.java", """
        package %s;
        public class Exit {
          public interface Procedure { void execute(int code, String message); }
          static Procedure procedure;
          public static void setExitProcedure(Procedure given) { procedure = given; }
          public static void main(String[] arguments) {
            if (procedure == null) return;
            System.out.println("Feature: metadata.version FinalizedVersionLevel: 4.1-IV1");
            procedure.execute(0, null);
          }
        }
        """.formatted(name));
    var bin = Path.of(System.getProperty("java.home"), "bin");
    ScriptFiles.run(bin + "/javac", "-d", home + "/classes", source.toString());
    kafka.file("libs/kafka-clients-4.1.0.jar", "");
    kafka.tool("run-class",
        "case $1 in *.java) echo \"$2\" > resident ;; esac; exec " + bin + "/java -cp classes \"$@\"");
    kafka.tool("features", "exec $(dirname $0)/kafka-run-class.sh " + name + ".Exit \"$@\"");
    try {
      assertEquals("", kafka.run("wait until cluster.finalized(n4, version(\"4.1.0\")) every 1m timeout 5m"));
    } finally {
      // It exits without its directory.
      ScriptFiles.run("rm", "-rf", Files.readString(home.resolve("resident")).trim());
    }
  }

  @Test
  void aStaleDirectoryOfTheResidentJvmIsRemovedWithoutFollowingLinks() throws IOException {
    kafka.file("libs/kafka-clients-4.1.0.jar", "");
    kafka.file("data/ready", "");
    kafka.file("data/pid", ProcessHandle.current().pid() + "\n");
    kafka.tool("run-class", "case $1 in *.java) echo \"$2\" > resident ;; *) echo FinalizedVersionLevel ;; esac");
    kafka.tool("features", "exec $(dirname $0)/kafka-run-class.sh Features \"$@\"");
    kafka.profile("export HOME='" + home + "'");
    var ask = "say \"${cluster.finalized(n4, version(\"4.1.0\"))}\"";
    kafka.run(ask);
    var directory = Path.of(Files.readString(home.resolve("resident")).trim());
    ScriptFiles.run("rm", "-r", directory.toString());
    Files.createSymbolicLink(directory, home.resolve("data"));
    kafka.run(ask);
    assertFalse(Files.isSymbolicLink(directory));
    assertTrue(Files.exists(home.resolve("data/ready")));
  }

  @Test
  void theResidentJvmNeedsNoHomeDirectory() throws IOException {
    kafka.file("libs/kafka-clients-4.1.0.jar", "");
    kafka.tool("run-class", "case $1 in *.java) echo \"$2\" > resident ;; esac");
    kafka.tool("metadata-quorum", "exec $(dirname $0)/kafka-run-class.sh Quorum \"$@\"");
    kafka.profile("export HOME=/dev/null/none");
    kafka.run("say \"${cluster.leads(n1)}\"");
    assertContains(home + "/.upg/kafka-", Files.readString(home.resolve("resident")));
  }
}
