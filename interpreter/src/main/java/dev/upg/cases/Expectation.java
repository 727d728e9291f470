package dev.upg.cases;

import dev.upg.cases.CaseFile.Exchange;
import dev.upg.cases.CaseFile.Line;
import dev.upg.language.value.Quantities;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A checked exchange: which requests it matches, how many, and their response.
 *
 * @param matches ignores the node
 */
public record Expectation(Exchange written, Predicate<Request> matches, int times, Response response) {
  static final List<String> WORDS = List.of("out", "err", "out-file", "err-file", "exit", "status", "fail", "cut",
      "took",
      "times", "$", ">");

  /** Reads the files of {@code out-file} and {@code err-file} from {@code answers}. */
  public static Expectation of(Exchange exchange, Path answers) {
    var lines = exchange.lines();
    var out = new StringBuilder();
    var err = new StringBuilder();
    for (var line : lines) {
      switch (line.word()) {
        case "out" -> out.append(line.rest()).append('\n');
        case "err" -> err.append(line.rest()).append('\n');
        case "out-file" -> out.append(CaseFile.text(answers.resolve(line.file())));
        case "err-file" -> err.append(CaseFile.text(answers.resolve(line.file())));
        default -> {
          if (!WORDS.contains(line.word())) {
            throw line.unknown(WORDS);
          }
        }
      }
      if (line.word().matches("out.*|err.*|exit|status|cut") && !exchange.all("fail").isEmpty()) {
        throw line.invalid("a request that fails has no `" + line.word() + "`; remove it or `fail`");
      }
      if (line.word().equals("times") && exchange.always()) {
        throw line.invalid("`always` has no count; use `on`");
      }
    }
    var status = number(lines, "status", "[2-5]\\d\\d", "an HTTP status from 200 to 599");
    var response = new Response(
        number(lines, "exit", "1?\\d?\\d|2[0-4]\\d|25[0-5]", "a number from 0 to 255").or(() -> status),
        out.toString(), err.toString(),
        CaseFile.single(lines, "cut").map(line -> line.value("", "nothing")).isPresent(),
        CaseFile.single(lines, "took").map(Expectation::duration).orElse(Duration.ZERO),
        CaseFile.single(lines, "fail")
            .map(line -> line.value("(unreachable|refused) .+|" + String.join("|", Response.FAILURES),
                "one of " + String.join(", ", Response.FAILURES))));
    var text = whole(exchange.all("$"));
    var input = whole(exchange.all(">"));
    return new Expectation(exchange,
        request -> request.text().contains(exchange.request()) && text.test(request.text())
            && input.test(request.input()),
        number(lines, "times", "[1-9]\\d{0,8}", "a positive number").orElse(1), response);
  }

  private static Optional<Integer> number(List<Line> lines, String word, String pattern, String expected) {
    return CaseFile.single(lines, word).map(line -> Integer.valueOf(line.value(pattern, expected)));
  }

  private static Duration duration(Line line) {
    return Quantities.duration(line.rest().strip())
        .orElseThrow(() -> line.invalid("expected a duration such as 5s after `took`"));
  }

  /** Matches the text that these lines spell, or any if there are none. A final {@code ...} and a masked secret match anything. */
  public static Predicate<String> whole(List<String> lines) {
    var pattern = Pattern
        .compile(Stream.of(String.join("\n", lines).stripTrailing().split("(^|\\s)\\.\\.\\.(\n|$)|<hidden>", -1))
            .map(Pattern::quote).collect(Collectors.joining(".*")), Pattern.DOTALL);
    return text -> lines.isEmpty() || pattern.matcher(text.stripTrailing()).matches();
  }

  /** A line that has no meaning for this kind of request. */
  Optional<Line> inapplicable(Request request) {
    return written.lines().stream()
        .filter(line -> line.word()
            .matches(request.isCommand()
                ? "status"
                : request.text().startsWith("dolphindb ") ? "status|exit|err.*|cut" : "exit|err.*|cut"))
        .findFirst();
  }

  String title() {
    var request = written.request().isEmpty() ? written.all("$").stream().findFirst().orElse("") : written.request();
    return "line " + written.number() + " (" + written.node() + (request.isEmpty() ? "" : ": " + request) + ")";
  }
}
