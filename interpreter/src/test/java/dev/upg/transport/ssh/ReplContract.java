package dev.upg.transport.ssh;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.upg.Thorough;
import dev.upg.transport.host.Command;
import dev.upg.transport.host.CommandResult;
import dev.upg.transport.host.Host;
import dev.upg.transport.host.HostFailure;
import dev.upg.transport.host.OutputListener;
import dev.upg.transport.host.Repl;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What every host does with a program that may stay open. The program here is a shell that prints a banner. */
abstract class ReplContract {
  private static final Duration LONG = Duration.ofMinutes(5);
  private static final Repl MARKS = new Repl("echo END; echo END >&2\n", "END$", "END$");

  @TempDir
  Path folder;

  abstract Host host();

  private CommandResult ask(String program, String input, Duration timeout) throws Exception {
    return host().execute(new Command(program, Optional.empty(), Optional.of(folder.toString()), Map.of(),
        Optional.of(input), Optional.empty(), timeout, Optional.empty(), Optional.of(MARKS), false),
        OutputListener.NONE);
  }

  private CommandResult ask(String input, Duration timeout) throws Exception {
    return ask("echo banner; echo >> starts; sh", input, timeout);
  }

  private long starts() throws IOException {
    return Files.size(folder.resolve("starts"));
  }

  @Test
  void oneProcessServesManyCommandsAndIsReplacedWhenItFails() throws Exception {
    var first = ask("echo one; echo warning >&2", LONG);
    var second = ask("printf two\n", LONG);
    assertEquals(List.of("banner\none\n", "warning\n", "banner\ntwo", ""),
        List.of(first.stdout(), first.stderr(), second.stdout(), second.stderr()));
    assertEquals(1, starts());

    assertThrows(HostFailure.TimedOut.class, () -> ask("echo stale; sleep 100", Duration.ofMillis(100)));
    assertEquals("banner\nfresh\n", ask("echo fresh", LONG).stdout());
    assertEquals(2, starts());

    var exited = ask("echo last; exit 3", LONG);
    assertEquals(List.of(3, "banner\nlast\n"), List.of(exited.code(), exited.stdout()));

    assertEquals(127, ask("./missing", "echo one", LONG).code());
  }

  @Test
  @Thorough
  void aProgramThatWaitsForTheEndOfItsInputIsTriedOnlyOnce() throws Exception {
    var program = "echo >> starts; script=$(cat); sh -c \"$script\"";
    assertEquals("one\n", ask(program, "echo one", LONG).stdout());
    assertEquals("two\n", ask(program, "echo two", LONG).stdout());
    assertEquals(3, starts());
  }
}
