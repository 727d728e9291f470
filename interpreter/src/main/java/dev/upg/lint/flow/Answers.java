package dev.upg.lint.flow;

import dev.upg.language.command.CommandTable.Trait;
import dev.upg.language.command.Invocation;
import dev.upg.language.meaning.Term;
import dev.upg.language.meaning.Tolerance;
import dev.upg.language.meaning.Vocabulary;
import dev.upg.language.tree.Expression;
import dev.upg.language.tree.Expression.BinaryOperator;
import dev.upg.language.type.Type;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Whether a check can tell a server's good answer from a bad one. */
final class Answers {
  private static final Map<String, String> OPPOSITES = new TreeMap<>(
      Map.of("healthy", "unhealthy", "HEALTH", "HEALTH_ERR", "HEALTHY", "UNHEALTHY",
          "active", "inactive", "Ready", "NotReady", "ready", "not ready", "running", "not running", "connected",
          "disconnected",
          "available", "unavailable", "synced", "not synced"));
  private static final Set<String> TESTS = Set.of("grep", "egrep", "test", "[", "jq", "awk");
  private static final Set<String> FILTERS = Set.of("head", "tail", "cut", "tr", "wc", "sed", "sleep", "set", "cat",
      "echo");
  private static final String WANTED_STATE = "Compare the answer with the state of a healthy server.";

  private static final Pattern ENDS_WELL = Pattern
      .compile("(?s)(?!.*(set -\\w*e|exit [^0])).*(\\|\\||;|\\n)\\s*(true|:|exit 0|echo[^|;&\\n]*)\\s*");
  private static final Pattern FIXED_HOST = Pattern
      .compile("[^<]*://((?!localhost)[a-z][\\w-]*\\.[\\w.-]+|<\\w+\\d\\.host>)[^<]*");

  private final Commands commands;

  Answers(Commands commands) {
    this.commands = commands;
  }

  /** {@code wanted} is the value with which the check passes. */
  Optional<Flaw> flaw(Term check, boolean wanted) {
    if (!wanted && check.calls("is_empty")
        && check.arguments().getFirst().node().span().text().matches("(?s)[^|]*\\.stdout(\\.trim\\(\\))?")) {
      return Flaw.of(check, "every answer passes, healthy or not", WANTED_STATE, false);
    }
    var parts = check.parts(part -> commands.of(part).isEmpty());
    var requests = parts.stream().filter(Conditions::isRequest).toList();
    boolean readsOutput = parts.stream().anyMatch(part -> part.node() instanceof Expression.Member member
        && member.name().text().matches("stdout|stderr|lines"));
    return Flaw.ofAny(Stream.of(tolerance(check, wanted),
        check.node() instanceof Expression.Binary test
            ? comparison(check, test, wanted, requests)
            : Optional.<Flaw>empty(),
        Flaw.ofAll(requests.stream().map(request -> request(request, readsOutput)))));
  }

  private static Optional<Flaw> tolerance(Term check, boolean wanted) {
    var help = "Wait until the list of problems `is_empty()`.";
    return switch (Tolerance.of(check, wanted)) {
      case NONE -> Optional.empty();
      case FILTERS -> Flaw.of(check, "ignores some of the problems", help, false);
      case SOME -> Flaw.of(check, "passes with a problem, such as this node being down", help, Rounds.Doubt.MARKS);
      case INVERTED -> Flaw.of(check, "passes only while there are problems", help, Rounds.Doubt.MARKS);
    };
  }

  private Optional<Flaw> comparison(Term check, Expression.Binary test, boolean wanted, List<Term> requests) {
    var left = check.at(test.left()).value();
    var right = check.at(test.right()).value();
    var operator = test.operator();
    if (wanted && operator == BinaryOperator.MATCHES) {
      return substring(check, right.text(), requests).or(() -> degraded(check, right.text()));
    }
    if (operator == (wanted ? BinaryOperator.IN : BinaryOperator.NOT_IN)) {
      boolean inText = right.calls("trim", "lower", "text") || right.node() instanceof Expression.Binary
          || (right.node() instanceof Expression.Member member && !member.name().text().equals("lines"))
          || right.called().filter(function -> function.signature().result() == Type.Simple.STRING).isPresent();
      if (left.node() instanceof Expression.Member member && member.name().text().equals("code")
          && left.at(member.target()).value().node() instanceof Expression.RemoteCommand command
          && right.text().contains(Invocation.ITEMS)
          && command.accept().filter(codes -> left.at(codes).text().equals(right.text())).isPresent()) {
        return Flaw.of(check, "every accepted exit code passes", "Compare the `code` with 0.", false);
      }
      return inText ? substring(check, left.text(), requests) : degraded(check, right.node().span().text());
    }
    if (operator == (wanted ? BinaryOperator.NOT_EQUAL : BinaryOperator.EQUAL)) {
      if (right.node() instanceof Expression.NoneLiteral && left.calls("query")) {
        return Flaw.of(check, "an error response passes too", "Check the `status` of the response.", false);
      }
      if (right.node() instanceof Expression.Template
          && (right.text().isEmpty() || Vocabulary.TROUBLE.names(right.text()))) {
        return Flaw.of(check, "every other answer passes, healthy or not", WANTED_STATE, false);
      }
    }
    if (wanted && left.node() instanceof Expression.Member member
        && (member.name().text() + operator.symbol() + right.text()).matches("status>=?0|code(>=0|<=[1-9]|<[2-9])")) {
      return Flaw.of(check, "an error passes too", "Compare it with the value for success.", false);
    }
    if (wanted && left.node() instanceof Expression.Binary fallback && fallback.operator() == BinaryOperator.OR_ELSE) {
      var missing = left.at(fallback.right()).text();
      if (operator == BinaryOperator.EQUAL
          ? missing.equals(right.text())
          : operator.symbol().startsWith("<") && missing.matches("0|<0(m?s|\\.0)>")) {
        return missingPasses(left);
      }
    }
    return wanted && operator == BinaryOperator.EQUAL ? degraded(check, right.text()) : Optional.empty();
  }

  static Optional<Flaw> missingPasses(Term at) {
    return Flaw.of(at, "passes when the server gives no answer", "Treat a missing answer as unhealthy.", false);
  }

  private static Optional<Flaw> degraded(Term check, String accepted) {
    return accepted.contains("yellow")
        ? Flaw.of(check, "`yellow` means that replicas are still missing",
            "Wait for `green`, or until no shard is recovering.", false)
        : Optional.empty();
  }

  private Optional<Flaw> substring(Term check, String pattern, List<Term> requests) {
    if (pattern.matches("\\w+(\\|\\w+)+")) {
      return Flaw.ofAny(Stream.of(pattern.split("\\|", -1)).map(one -> substring(check, one, requests)));
    }
    if (pattern.matches("(\\(\\?m\\))?\\^?\\w+ ?") && !Vocabulary.DOWN.names(pattern)
        && !pattern.matches(".*(DN|Not).*") && requests.stream().map(commands::of)
            .anyMatch(all -> all.stream().anyMatch(one -> is(Trait.LISTS, one))
                && all.size() <= (Conditions.isRequest(check) ? 2 : 1)
                && all.stream().noneMatch(one -> one.text().matches("(?s).*[<$].*|grep -\\w*c.*")))) {
      return Flaw.of(check, "the line of any other server matches",
          "Look for the line of this node, or count the lines.", false);
    }
    var word = pattern.replace("(?i)", "").replace(".*", "").replace("$", "");
    var opposite = OPPOSITES.get(word);
    if (opposite == null) {
      return Optional.empty();
    }
    // Without `accept`, the exit status of the program may still give the bad answer away.
    boolean certain = word.matches("(?i)healthy|active") && requests.stream()
        .allMatch(request -> commands.has(Trait.EXITS_ZERO, request)
            || (commands.of(request).stream().noneMatch(one -> one.program().equals("curl"))
                && request.node() instanceof Expression.RemoteCommand command && command.accept().isPresent()
                && !request.node().equals(check.node())));
    return Flaw.of(check, "`" + word + "` also matches `" + opposite + "`",
        "Compare the whole answer, or anchor the pattern.", certain);
  }

  /** {@code readsOutput} is false if only the exit status counts. */
  private Optional<Flaw> request(Term request, boolean readsOutput) {
    var all = commands.of(request);
    var programs = all.stream()
        .filter(one -> is(Trait.SHALLOW, one) || !(TESTS.contains(one.program()) || FILTERS.contains(one.program())))
        .filter(one -> !Commands.isChange(request) || !(is(Trait.DISRUPTS, one) && !is(Trait.CHECKS, one))).toList();
    if (!readsOutput && all.size() > 1 && request.node() instanceof Expression.RemoteCommand command
        && ENDS_WELL.matcher(request.at(command.command()).text()).matches()) {
      return Flaw.of(request, "always exits with 0", "End the script with the check itself, and use `accept`.", true);
    }
    if (all.stream().anyMatch(one -> is(Trait.ONE_SERVER, one))
        && programs.stream().allMatch(one -> FIXED_HOST.matcher(one.text()).matches())) {
      return Flaw.of(request, "asks the same address for every node", "Ask `localhost`, or the `host` of the node.",
          false);
    }
    var loose = Flaw.ofAll(all.stream().filter(one -> one.program().equals("grep"))
        .map(grep -> grep.text().matches(".* -[a-zA-Z]*[wxv].*")
            ? Optional.<Flaw>empty()
            : substring(request, grep.words().getLast(), List.of(request))));
    if (loose.isPresent() || programs.isEmpty()) {
      return loose;
    }
    var first = programs.getFirst();
    if (!readsOutput && all.stream().noneMatch(one -> TESTS.contains(one.program()))
        && programs.stream().allMatch(one -> is(Trait.EXITS_ZERO, one))) {
      boolean lacksFail = first.program().equals("curl") && !first.text().matches("(?s).* (-[a-zA-Z]*f|--fail).*");
      return Flaw.of(request, "`" + first.program() + "` exits with 0 even if the answer is bad",
          lacksFail ? "Add `-f`, so that an HTTP error fails, or check the output." : WANTED_STATE,
          lacksFail && is(Trait.CHECKS, first));
    }
    if (programs.stream().allMatch(one -> is(Trait.SHALLOW, one) && !is(Trait.STATELESS, one))) {
      return Flaw.of(request, "can pass while the server is still starting",
          "Also ask the server whether it is ready and has caught up.", false);
    }
    return readsOutput || first.text().contains("wait_for_no_")
        ? Optional.empty()
        : degraded(request, all.getLast().text());
  }

  private boolean is(Trait trait, Invocation command) {
    return commands.table().is(trait, command);
  }
}
