package dev.upg.tests.library;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.upg.Golden;
import dev.upg.machines.host.CommandResult;
import dev.upg.machines.host.Connector;
import dev.upg.machines.host.Host;
import dev.upg.machines.host.HostAddress;
import dev.upg.run.builtin.Natives;
import dev.upg.tests.CaseFile;
import dev.upg.tests.CaseFile.Exchange;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;

/** The {@code .case} files of each database whose directory has a {@code preamble.txt}: the start of the playbook that they run in. */
class RecordedOutputTest {
  private static final Path DATABASES = Path.of("src/test/resources/stdlib");

  @TestFactory
  Stream<DynamicTest> cases() throws IOException {
    var only = System.getProperty("cases", "");
    return LibraryCase.files(DATABASES, 1).stream()
        .filter(file -> Files.exists(file.resolveSibling("preamble.txt")) && file.toString().contains(only))
        .map(file -> DynamicTest.dynamicTest(DATABASES.relativize(file).toString(), file.toUri(), () -> check(file)));
  }

  private static void check(Path file) {
    var recorded = CaseFile.ofLibrary(file, "says");
    var playbook = Golden.read(file.resolveSibling("preamble.txt")).replace("%", "%%") + "%s";
    var program = new LibraryCase(file, playbook).program(recorded.statements(LibraryCase::says),
        recorded.statements(LibraryCase::saysIfAny));
    var nodes = new Replay(recorded.exchanges(), file.resolveSibling("answers"));
    var told = LibraryCase.run(LibraryCase.bind(program, file.resolveSibling("hosts.ini"), Map.of()), Natives.all(),
        nodes,
        new LeapingClock());
    assertEquals(List.of(), nodes.differences(), told::toString);
    told.assertEnds(recorded.first("fails"));
    assertEquals(recorded.first("value").map(text -> "[" + text + "]").orElse(String.join("\n", recorded.all("says"))),
        String.join("\n", told.said()));
  }

  /** A command gets the first unused response whose request it contains, or else the last one again. The node {@code *} is any node. */
  private static final class Replay implements Connector {
    private final List<Exchange> exchanges;
    private final Path answers;
    private final Set<Integer> used = new HashSet<>();
    private final List<String> unexpected = new ArrayList<>();

    Replay(List<Exchange> exchanges, Path answers) {
      this.exchanges = exchanges;
      this.answers = answers;
    }

    synchronized List<String> differences() {
      var unused = IntStream.range(0, exchanges.size()).filter(at -> !used.contains(at)).mapToObj(exchanges::get)
          .map(exchange -> "not requested: " + exchange.node() + ": " + exchange.request());
      return Stream.concat(unexpected.stream().distinct(), unused).toList();
    }

    @Override
    public Host host(HostAddress address) {
      return new JoblessHost((command, output) -> respond(address.host(), command.text()));
    }

    private synchronized CommandResult respond(String node, String command) {
      var fitting = fitting(node, command).isEmpty() ? fitting("*", command) : fitting(node, command);
      if (fitting.isEmpty()) {
        unexpected.add("not in the case: " + node + ": " + command);
        return new CommandResult(1, "", "", false, Duration.ZERO);
      }
      int next = fitting.stream().filter(at -> !used.contains(at)).findFirst().orElse(fitting.getLast());
      used.add(next);
      var stdout = new StringBuilder();
      var stderr = new StringBuilder();
      int code = 0;
      for (var line : exchanges.get(next).answer()) {
        switch (line.word()) {
          case "out" -> stdout.append(line.rest()).append('\n');
          case "err" -> stderr.append(line.rest()).append('\n');
          case "out-file" -> stdout.append(Golden.read(answers.resolve(line.rest().strip())));
          case "err-file" -> stderr.append(Golden.read(answers.resolve(line.rest().strip())));
          case "exit" -> code = Integer.parseInt(line.rest().strip());
          default -> throw line.unknown();
        }
      }
      return new CommandResult(code, stdout.toString(), stderr.toString(), false, Duration.ofMillis(1));
    }

    private List<Integer> fitting(String node, String command) {
      return IntStream.range(0, exchanges.size())
          .filter(at -> exchanges.get(at).node().equals(node) && command.contains(exchanges.get(at).request())).boxed()
          .toList();
    }

    @Override
    public void close() {
      // There is nothing to close.
    }
  }
}
