package dev.upg.tests.library;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.upg.cli.Session;
import dev.upg.clusters.script.ScriptFiles;
import dev.upg.run.clock.Clock;
import dev.upg.tests.check.Programs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

/** Three real processes of which {@code a} leads, with a user's module and playbooks for them. */
abstract class ToyServers {
  static final int FAILED = 3;
  static final String INSTALL = "echo $VERSION > installed";

  @TempDir
  Path folder;
  Session session;

  /** A server exits when its file {@code running} is gone, also with the folder. */
  @BeforeEach
  void start() throws IOException {
    ScriptFiles.run("sh", "-ec", """
        cd "$0"; cp "$1"/*.upg .; echo a > leader; echo '[db]' > hosts.ini
        for node in a b c; do
          echo "$node ansible_connection=local home=$PWD/$node shard=$(echo $node | tr b a)" >> hosts.ini
          mkdir $node; cd $node; cp /bin/sh toyd; echo 1.0 > installed; echo on > fsync
          echo "rm -f running; echo stop-$node >> ../events" > stop
          cat > start <<END
        [ ! -e broken-\\$(cat installed) ] || exit 1
        cp installed running; echo start-$node >> ../events
        setsid ./toyd -c 'while [ -e running ]; do sleep 0.2; done' > /dev/null 2>&1 < /dev/null &
        until grep -qx toyd /proc/\\$!/comm; do sleep 0.05; done
        echo \\$! > pid
        END
          sh start; cd ..
        done
        : > events
        """, folder.toString(), Programs.ROOT.resolve("tests/src/test/resources/rolling").toString());
    session = new Session(folder).on(Clock.leaping(10));
  }

  void kill(String node) throws IOException {
    ScriptFiles.run("sh", "-ec", "cd \"$0\"; rm running; while [ -e /proc/$(cat pid)/exe ]; do sleep 0.05; done",
        folder.resolve(node).toString());
  }

  Session.Result upgrade(String command, String... options) {
    return run("upgrade.upg", Stream.concat(Stream.of("--set", "version=2.0", "--set", "install_command=" + command),
        Stream.of(options)).toArray(String[]::new));
  }

  Session.Result run(String playbook, String... options) {
    return session.run(Stream
        .concat(Stream.of("run", playbook, "-i", "hosts.ini"), Stream.of(options)).toArray(String[]::new));
  }

  void editModule(String text, String replacement) throws IOException {
    var module = folder.resolve("toy.upg");
    Files.writeString(module, Files.readString(module).replace(text, replacement));
  }

  String events() throws IOException {
    return String.join(" ", Files.readAllLines(folder.resolve("events")));
  }

  static void assertEnds(Session.Result result, int status, String... texts) {
    assertEquals(status, result.code(), result.seen());
    Stream.of(texts).forEach(text -> assertTrue(result.seen().contains(text), result.seen()));
  }
}
