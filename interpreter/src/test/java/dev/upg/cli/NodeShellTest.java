package dev.upg.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.upg.cli.terminal.NodeShell;
import dev.upg.language.value.Value;
import dev.upg.transport.host.HostAddress;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** The shell that a person opens on a node: which command it is, and to whom the terminal belongs meanwhile. */
final class NodeShellTest {
  private static final Value.NodeRef NODE = new Value.NodeRef("web-1", "10.0.0.1", Optional.empty(), Map.of());

  private final List<String> told = new ArrayList<>();

  @Test
  void sshIsToldWhatTheRunKnows() {
    var address = new HostAddress("10.0.0.1", Optional.of(2222), Optional.of("ops"), Optional.of(Path.of("/k/id")),
        false);
    assertEquals(List.of("ssh", "-F", "/c/config", "-p", "2222", "-l", "ops", "-i", "/k/id", "--", "10.0.0.1"),
        shell("sh", address).command(NODE));
  }

  @Test
  void theTerminalIsTheShellsWhileItIsOpen() throws InterruptedException {
    shell("/bin/false", HostAddress.ofLocalMachine()).open(NODE);
    assertEquals(
        List.of("$ /bin/false", "busy true", "busy false", "The shell on web-1 exited with status 1."),
        told);
  }

  @Test
  void aShellThatIsMissingIsTold() throws InterruptedException {
    shell("/no/shell", HostAddress.ofLocalMachine()).open(NODE);
    assertEquals(List.of("$ /no/shell", "busy true", "busy false"), told.subList(0, 3));
    assertEquals(true, told.getLast().startsWith("Can't start `/no/shell` ("), told.getLast());
  }

  private NodeShell shell(String own, HostAddress address) {
    return new NodeShell(Map.of("web-1", address), Optional.of(Path.of("/c/config")), false, own, told::add,
        () -> told.add("busy true"), () -> told.add("busy false"));
  }
}
