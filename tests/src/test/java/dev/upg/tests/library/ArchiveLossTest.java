package dev.upg.tests.library;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.upg.clusters.script.ScriptFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What {@code service} expects an archive to remove, in a real shell. */
class ArchiveLossTest {
  private static final OnThisMachine MACHINE = new OnThisMachine("""
      playbook "Archive"
      use service
      inventory { group host { nodes 1; home: path } }
      let server = service.Service(node: host[0], name: "kv", home: host[0].home, programs: ["java"])
      let release = service.Release(version: version("2.0"), archive: "${host[0].home}/kv.tgz")
      %s
      """);

  @TempDir
  private Path home;

  @BeforeEach
  void install() throws IOException {
    ScriptFiles.run("sh", "-ec", """
        cd "$0"
        mkdir -p kv/lib kv/conf lib/ext conf etc
        touch kv/lib/kv-2.0.jar kv/conf/sample conf/kv.conf etc/kv.conf
        touch lib/kv-1.0.jar lib/dropped-1.jar lib/kv-auth-1.0.jar lib/ext/agent.jar
        ln -s ../conf/kv.conf etc/link
        tar czf kv.tgz kv
        """, home.toString());
  }

  @Test
  void onlyTheOperatorsJarsAreLost() throws IOException {
    assertEquals(
        List.of(
            "[host-1: the archive would remove lib/ext/agent.jar, lib/kv-auth-1.0.jar. Add each jar to `carry`, or move it elsewhere]",
            "[]", "[loses-files]"),
        MACHINE.said(home, """
            say "${service.jar_findings([server], release, [], "lib", "^dropped")}"
            say "${service.jar_findings([server], release, ["lib/ext/", "lib/kv-auth-1.0.jar"], "lib", "^dropped")}"
            say "${service.check_jars([server], release, [], "lib", "^dropped").map(finding -> finding.code)}"
            """));
  }

  @Test
  void aFileIsFoundUnderAnyName() throws IOException {
    Files.createSymbolicLink(home.resolve("current"), home);
    assertEquals(List.of("[[conf/kv.conf], [conf/kv.conf], [conf/kv.conf], [conf/kv.conf], []]", "[]"), MACHINE.said(
        home,
        """
            let names = ["./conf/kv.conf", "${server.home}/conf/kv.conf", "current/conf/kv.conf", "etc/link", "etc/kv.conf"]
            say "${names.map(name -> server.replaced(release, ["con"], [name]))}"
            say "${server.replaced(release, ["conf"], names)}"
            """));
  }
}
