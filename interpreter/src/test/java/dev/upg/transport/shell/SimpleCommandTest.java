package dev.upg.transport.shell;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.upg.transport.host.Command;
import dev.upg.transport.host.OutputListener;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A program that is started without a shell of its own behaves as it does in one. */
final class SimpleCommandTest {
  @TempDir
  Path home;

  @Test
  void anythingThatAShellInterpretsIsNotSimple() {
    for (var text : List.of("a", "./a -b --c=d", "/bin/a 'b; $c'd", "a " + "'b'".repeat(300))) {
      assertTrue(SimpleCommand.is(command(text, ".")), text);
    }
    for (var text : List.of("", " a", "A=b c", "-a", "'a'", "a 'b", "echo a", "time a")) {
      assertFalse(SimpleCommand.is(command(text, ".")), text);
    }
    "\n;&|<>()$`\\\"*?[{~#!".chars().forEach(c -> assertFalse(SimpleCommand.is(command("a b" + (char) c, "."))));
  }

  @ParameterizedTest
  @ValueSource(strings = {"dash", "bash", "busybox", "ksh"})
  void hasTheSameResultAsInAShell(String shell) throws Exception {
    try (var machine = machine(shell)) {
      var runner = machine.runner();
      script("it's here/tool", "#!/bin/sh\npwd; printf '[%s]' \"$0\" \"$@\"; cat; echo err >&2; exit 3");
      script("it's here/bare", "[[ a == a ]] && echo {a,b}");
      script("it's here/crlf", "#!/bin/sh\r");
      Files.createFile(home.resolve("it's here/data"));
      for (var text : List.of("./tool a  'b\n$c' ''", "./bare", "./crlf", "./data", "missing", "exit 4", "if a",
          "ls /proc/self/fd",
          "grep SigIgn /proc/self/status")) {
        assertAsInShell(runner, command(text, "it's here"));
      }
      assertAsInShell(runner, command("ls", "missing"));
    }
  }

  @Test
  void startsNoShell() throws Exception {
    try (var machine = machine("dash")) {
      machine.login = List.of("/bin/bash");
      script("bin/bash", "#!/bin/sh\nexit 99");
      var runner = machine.runner();
      assertEquals("0 bash\nsh\n|", result(runner, command("ls", "bin")));
      assertEquals("0 bash\nsh\n|", result(runner, command("ls", "bin").asJob("a")));
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"ls() { echo function; }", "ls() { echo exported; }; export -f ls", "cd() { :; }", "set -x",
      "shopt -s expand_aliases; alias ls=pwd", "trap 'echo bye' EXIT", "CDPATH=/usr"})
  void startupFilesMakeNoDifference(String bashrc) throws Exception {
    Files.writeString(home.resolve(".bashrc"), bashrc);
    try (var machine = machine("dash")) {
      assertAsInShell(machine.runner(), command("ls", "bin"));
    }
  }

  /** Like sshd, it runs each command line in bash, in a new session. */
  private ProcessMachine machine(String shell) throws IOException {
    var machine = new ProcessMachine(home, shell, "setsid");
    machine.login = List.of("bash");
    return machine;
  }

  private void script(String name, String text) throws Exception {
    // If this JVM wrote the file, a process forked by another test could keep it open, and exec would fail with ETXTBSY.
    Files.createDirectories(home.resolve(name).getParent());
    assertEquals(0, new ProcessBuilder("sh", "-c", "printf '%s\\n' \"$1\" >\"$0\" && chmod +x \"$0\"",
        home.resolve(name).toString(), text).start().waitFor());
  }

  /** With a leading space, a command isn't simple. */
  private static void assertAsInShell(CommandRunner runner, Command simple) throws Exception {
    var inShell = simple.withText(" " + simple.text());
    assertEquals(result(runner, inShell), result(runner, simple), simple.text());
    assertEquals(result(runner, inShell.asJob(UUID.randomUUID().toString())),
        result(runner, simple.asJob(UUID.randomUUID().toString())), simple.text());
  }

  private static String result(CommandRunner runner, Command command) throws Exception {
    var result = runner.execute(command, OutputListener.NONE);
    return result.code() + " " + result.stdout() + "|" + result.stderr();
  }

  private static Command command(String text, String directory) {
    return new Command(text, Optional.empty(), Optional.of(directory), Map.of(), Optional.empty(), Optional.empty(),
        Duration.ofSeconds(60), Optional.empty());
  }
}
