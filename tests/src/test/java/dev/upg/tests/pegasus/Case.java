package dev.upg.tests.pegasus;

import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.upg.cases.CaseFile;
import dev.upg.cases.Expectation;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A case of Pegasus, with its answers read from their files, so that it can be put into the words of each generation. */
record Case(String inventory, Set<Generation> generations, String program, Optional<String> value,
    Optional<String> failure,
    List<Exchange> exchanges) {
  private static final String SAY = "say \"${[";
  private static final String END = "]}\"";

  /** A command that is to be sent to {@code node}, and what comes back. An empty text is the admin shell's. */
  record Exchange(String node, String text, String input, String stdout, String stderr, int code) {}

  /** The generations that it holds for. */
  Set<Generation> covers() {
    return generations.isEmpty() ? Set.of(Generation.G3) : generations;
  }

  /** Those whose words it is tried in: any will do where the shell isn't asked. */
  Set<Generation> tried() {
    return exchanges.stream().allMatch(exchange -> !exchange.text().isEmpty())
        ? EnumSet.copyOf(covers()).stream().limit(1).collect(Collectors.toSet())
        : covers();
  }

  /** The same in the words of a generation. */
  Case as(Generation generation) {
    return generations.isEmpty()
        ? this
        : new Case(inventory, generations, generation.names(program), value.map(generation::names),
            failure.map(generation::names), exchanges.stream().map(generation::tells).toList());
  }

  /** Whether its value is said as the only item of a list, since `none` has no text of its own. */
  boolean isExpression() {
    return program.startsWith(SAY);
  }

  /** The expression itself. */
  String expression() {
    return program.substring(SAY.length(), program.length() - END.length());
  }

  static Case read(Path file) throws IOException {
    var written = CaseFile.read(file).allowing("run", "do", "value", "fails", "inventory", "only");
    assertFalse(written.statements(text -> text).isEmpty(), () -> file + " needs `run` or `do`");
    assertFalse(written.one("value").isPresent() && written.one("fails").isPresent(),
        () -> file + " has `value` and `fails`");
    var inventory = written.one("inventory").orElse("min-5");
    // The answers of master are those of the later shells already.
    Set<Generation> generations = written.one("only")
        .map(only -> Stream.of(only.split(" ")).map(Generation::valueOf).collect(Collectors.toSet()))
        .orElse(inventory.equals("master") ? Set.of() : EnumSet.allOf(Generation.class));
    var exchanges = new ArrayList<Exchange>();
    for (var exchange : written.exchanges()) {
      exchanges.addAll(commands(exchange, file.resolveSibling("answers")));
    }
    return new Case(inventory, generations, written.statements(expression -> SAY + expression + END),
        written.one("value"), written.one("fails"), exchanges);
  }

  private static List<Exchange> commands(CaseFile.Exchange written, Path answers) {
    var expected = Expectation.of(written.with(written.lines().stream().map(line -> switch (line.word()) {
      case "banner" -> new CaseFile.Line(line.number(), "out-file", "banner.txt");
      case "farewell" -> new CaseFile.Line(line.number(), "out", "dsn exit with code 0");
      default -> line;
    }).toList()), answers);
    var response = expected.response();
    return Collections.nCopies(expected.times(), new Exchange(written.node(), String.join("\n", written.all("$")),
        written.all(">").stream().map(line -> line + "\n").collect(Collectors.joining()), response.stdout(),
        response.stderr(), response.code().orElse(0)));
  }
}
