package dev.upg.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.upg.cli.terminal.Exit;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

/** Runs upg in an Ansible project with three local nodes. */
abstract class InProject {
  @TempDir
  Path folder;
  Session session;

  @BeforeEach
  void project() throws IOException {
    session = new Session(folder).with("HOME", folder.resolve("home").toString());
    write("hosts.ini", "[db]\ndb-[1:3] ansible_connection=local\n[east]\ndb-[2:3]\n");
    playbook("", "${node.name}");
  }

  Path write(String name, String text) throws IOException {
    Files.createDirectories(folder.resolve(name).getParent());
    return Files.writeString(folder.resolve(name), text);
  }

  /** Writes {@code show.upg}, which prints the text for each node. */
  void playbook(String variables, String text) throws IOException {
    write("show.upg", "playbook \"Show\"\ninventory {\ngroup db {\nnodes 1..\n" + variables
        + "\n}\n}\nforeach node in db { say \"<<" + text + ">>\" }\n");
  }

  /** Checks the exit status and parts of the output, and returns all of it. */
  String expect(int status, String command, String... parts) {
    var result = session.run(command.split(" "));
    assertEquals(status, result.code(), result.seen());
    var seen = result.seen().replace(folder + "/", "").replaceAll(" +", " ");
    for (var part : parts) {
      assertTrue(seen.contains(part), () -> "no `" + part + "` in:\n" + seen);
    }
    return seen;
  }

  /** What {@code show.upg} prints. */
  String shown(String options) {
    return Pattern.compile("<<(.*)>>").matcher(expect(Exit.FINE, "run show.upg " + options)).results()
        .map(found -> found.group(1))
        .collect(Collectors.joining(" "));
  }
}
