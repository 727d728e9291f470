package dev.upg.tests.harm;

import static dev.upg.tests.harm.Installation.assertHas;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.upg.Gate;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The signals and configuration files of {@code service} and of Pegasus. */
@Gate
class ServerFilesTest {
  private static final String INSTALL_FILE = """
      let server = service.Service(node, "kv", node.home, [])
      let release = service.restart([server], [], ["${node.home}/../next=kv.conf"])
      server.stage(release)
      server.install(release)
      """;

  private final List<Process> started = new ArrayList<>();
  private Installation kv;

  @BeforeEach
  void install(@TempDir Path folder) throws Exception {
    kv = new Installation(folder, "service", "pegasus_server");
  }

  @AfterEach
  void stop() {
    started.forEach(Process::destroyForcibly);
  }

  @Test
  void aHomeThatIsTooWideOrEmptyStopsNothing() throws Exception {
    for (var name : List.of("one", "two")) {
      var directory = Files.createDirectories(kv.home().resolve(name));
      started.add(new ProcessBuilder("sleep", "6092").directory(directory.toFile()).start());
    }
    var stop = "service.Service(node, \"kv\", %s, [\"sleep\"], \"sleep 6092 \").stop()";
    assertHas(kv.run(stop.formatted("node.home")), "was not stopped", "[several-processes]");
    kv.setPrelude("cd '" + kv.home().resolve("one") + "'");
    assertHas(kv.run(stop.formatted("\"\"")), "its `home` is empty");
    assertTrue(started.stream().allMatch(Process::isAlive));
  }

  @Test
  void aFileIsWrittenThroughItsLinkAndEachVersionThatItReplacesIsKept() throws Exception {
    kv.shell("text=new file ../next; text=first file ../etc/kv.conf; ln -s ../etc/kv.conf kv.conf");
    var output = kv.runWithMounts("", INSTALL_FILE + "remote node in node.home \"echo second > kv.conf\"\n"
        + "server.install(release)", "readlink kv.conf; cat kv.conf; cat ../.upg/files/*before* | sort");
    assertTrue(output.endsWith("../etc/kv.conf\nnew\nfirst\nsecond"), output);
  }

  @Test
  void aNodeLeavesTheUploadOfAnotherWithTheSameUser() throws Exception {
    var output = kv.runWithMounts("""
        text=new file ../next
        mkdir two
        echo "host-2 ansible_connection=local home='$PWD/two'" >> ../hosts.ini
        """, """
        let servers = host.map(one -> service.Service(one, "kv", one.home, []))
        let release = service.restart(servers, [], ["${node.home}/../next=kv.conf"])
        servers[0].stage(release)
        servers[1].stage(release)
        servers[0].install(release)
        """, "cat kv.conf; grep -rx new ../.upg/files | wc -l");
    assertTrue(output.endsWith("new\n1"), output);
  }

  @Test
  void pegasusReplacesALinkToASharedConfigurationAndNotItsTarget() throws Exception {
    kv.shell("text=shared file ../config.ini; mkdir bin; ln -s ../../config.ini bin; text=new file ../next");
    var output = kv.runWithMounts("", """
        pegasus_server.keep_config(node, version("2.4.0"))
        pegasus_server.place_config(node, "${node.home}/../next")
        pegasus_server.replace_config(node)
        pegasus_server.refresh_config(node, "replica", "${node.home}/../next")
        remote node in node.home "cat ../config.ini bin/config.ini bin/config.ini.before > replaced"
        pegasus_server.restore_config(node, version("2.3.0"))
        pegasus_server.forget_configs(node, [version("2.3.0")])
        pegasus_server.restore_config(node, version("2.4.0"))
        """, "cat replaced bin/config.ini ../.upg/files/*before*");
    assertTrue(output.endsWith("shared\nnew\nshared\nshared\nnew"), output);
  }
}
