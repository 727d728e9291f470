package dev.upg.cases;

import dev.upg.show.evidence.Evidence;
import dev.upg.show.evidence.Evidence.Command;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntPredicate;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Responds from a run's evidence, and writes what it served as exchanges. The evidence can't be copied as it is: a real run probes ahead,
 * and its waits depend on timing. So a probe gets the responses that were recorded between the last change and the next one.
 */
final class Replay implements ScriptedHosts.Responder {
  private static final Pattern HTTP_RESPONSE = Pattern.compile("Response\\(status: (\\d+), body: (.*)\\)",
      Pattern.DOTALL);
  private static final Pattern SHORTENED = Pattern.compile("… \\(\\d+ more characters\\)$");

  /** The request has the masked text of the evidence. */
  private record Served(Request request, String response, int times) {}

  private final List<Command> commands;
  private final List<Predicate<Request>> matchers;
  private final boolean parallel;
  private final Set<Integer> used = new HashSet<>();
  private final List<Served> served = new ArrayList<>();
  private final Set<String> problems = new LinkedHashSet<>();

  Replay(List<Command> commands, boolean parallel) {
    this.commands = commands;
    this.matchers = commands.stream().map(Replay::matcher).toList();
    this.parallel = parallel;
  }

  private static Predicate<Request> matcher(Command command) {
    var text = Expectation.whole(List.of(command.text()));
    var input = Expectation.whole(List.of(command.input().orElse("")));
    return request -> request.node().equals(command.node()) && request.changes() == command.changes()
        && text.test(request.text()) && input.test(request.input());
  }

  @Override
  public synchronized Response respond(Request request) {
    var found = find(request);
    if (found.isEmpty()) {
      problems.add("the run didn't send this request at this point:\n" + request.exact());
      return Response.UNLISTED;
    }
    used.add(found.get());
    var command = commands.get(found.get());
    var response = response(command, request.isCommand());
    add(new Request(command.node(), command.text(), command.input().orElse(""), request.isCommand(), command.changes()),
        response);
    return CaseFile.parse(Path.of(""), "on *\n" + response).expectations().getFirst().response();
  }

  private Optional<Integer> find(Request request) {
    var changes = where(
        at -> commands.get(at).changes() && (!parallel || commands.get(at).node().equals(request.node())));
    int last = changes.stream().filter(used::contains).reduce(-1, Math::max);
    int next = changes.stream().filter(at -> at > last).findFirst().orElse(commands.size());
    var matching = where(at -> at <= next && matchers.get(at).test(request));
    if (request.changes()) {
      return Optional.of(next).filter(matching::contains);
    }
    // A probe without a result may only have been cancelled, so it comes last.
    return matching.stream().filter(at -> at > last && !used.contains(at))
        .min(Comparator.comparing((Integer at) -> commands.get(at).code().isEmpty()).thenComparing(at -> at))
        .or(() -> matching.stream().reduce(Math::max));
  }

  private List<Integer> where(IntPredicate condition) {
    return IntStream.range(0, commands.size()).filter(condition).boxed().toList();
  }

  private String response(Command command, boolean isCommand) {
    if (command.code().isEmpty()) {
      return "  # This request failed; the evidence doesn't say how.\n  fail unreachable\n";
    }
    boolean cut = command.leftOutLines() > 0
        || command.output().stream().anyMatch(line -> SHORTENED.matcher(line.text()).find());
    if (cut && !(isCommand && command.changes())) {
      problems.add(
          "the evidence has only part of a long response from " + command.node() + " to: " + firstLine(command.text()));
    }
    if (isCommand) {
      return command.output().stream().map(line -> Request.prefixed(line.error() ? "err" : "out", line.text() + "\n"))
          .collect(Collectors.joining()) + (command.code().get() == 0 ? "" : "  exit " + command.code().get() + "\n")
          + (cut ? "  cut\n" : "");
    }
    var value = command.output().stream().map(Evidence.Line::text).collect(Collectors.joining("\n"));
    if (command.text().startsWith("connect to ")) {
      return value.equals("true") ? "" : "  fail timeout\n";
    }
    var http = HTTP_RESPONSE.matcher(value);
    return http.matches()
        ? "  status " + http.group(1) + "\n" + Request.prefixed("out", http.group(2) + "\n")
        : Request.prefixed("out", value + "\n");
  }

  /** A probe with the same response as the last time only raises the count. */
  private void add(Request request, String response) {
    int last = served.stream().map(Served::request).toList().lastIndexOf(request);
    if (!request.changes() && last >= 0 && served.get(last).response.equals(response)) {
      served.set(last, new Served(request, response, served.get(last).times + 1));
    } else {
      served.add(new Served(request, response, 1));
    }
  }

  synchronized Optional<String> problem() {
    return problems.stream().findFirst();
  }

  synchronized Optional<String> missedChange() {
    return where(at -> commands.get(at).changes() && !used.contains(at)).stream().findFirst().map(commands::get)
        .map(command -> "the playbook didn't make this change on " + command.node() + ": " + firstLine(command.text()));
  }

  synchronized String exchanges() {
    var requests = served.stream().map(Served::request).distinct().toList();
    return served.stream()
        .map(one -> "\n" + head(one.request, requests) + (one.times > 1 ? "  times " + one.times + "\n" : "")
            + one.response)
        .collect(Collectors.joining());
  }

  /** A change is written in full, and a probe by its first line if that is unambiguous. */
  private static String head(Request request, List<Request> all) {
    var line = firstLine(request.text());
    boolean isEnough = !request.changes() && request.input().isEmpty() && !line.contains("<hidden>")
        && all.stream().filter(other -> other.node().equals(request.node()) && other.text().contains(line))
            .count() == 1;
    return isEnough ? "on " + request.node() + ": " + line + "\n" : request.exact();
  }

  private static String firstLine(String text) {
    return text.strip().lines().findFirst().orElse("").strip();
  }
}
