package dev.upg.lint.flow;

import dev.upg.language.command.CommandTable.Trait;
import dev.upg.language.command.Invocation;
import dev.upg.language.meaning.Bodies;
import dev.upg.language.meaning.Term;
import dev.upg.language.meaning.Tolerance;
import dev.upg.language.meaning.Vocabulary;
import dev.upg.language.tree.Expression;
import dev.upg.language.tree.Expression.BinaryOperator;
import dev.upg.language.tree.Statement;
import dev.upg.language.type.Type;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Whether a check can tell a server's good answer from a bad one. */
record Answers(Commands commands) {
  private static final Map<String, String> OPPOSITES = Map.of("healthy", "unhealthy", "HEALTH", "HEALTH_ERR",
      "HEALTHY", "UNHEALTHY", "active", "inactive", "Ready", "NotReady", "ready", "not ready", "running", "not running",
      "connected", "disconnected", "available", "unavailable", "synced", "not synced");
  private static final Set<String> TESTS = Set.of("grep", "egrep", "test", "[", "jq", "awk");
  private static final Set<String> FILTERS = Set.of("head", "tail", "cut", "tr", "wc", "sed", "sleep", "set", "cat",
      "echo");
  private static final String WANTED_STATE = "Compare the answer with the state of a healthy server.";

  private static final Pattern ENDS_WELL = Pattern
      .compile("(?s)(?!.*(set -\\w*e|exit [^0])).*(\\|\\||;|\\n)\\s*(true|:|exit 0|echo[^|;&\\n]*)\\s*");
  private static final Pattern FIXED_HOST = Pattern
      .compile("[^<]*://((?!localhost)[a-z][\\w-]*\\.[\\w.-]+|<\\w+\\d\\.host>)[^<]*");

  /** SQL, jq, awk and the shell can each put 0 in the place of a missing number. */
  private static final Pattern ZERO_BY_DEFAULT = Pattern
      .compile("(?is).*((coalesce|ifnull|nvl) ?\\(.*, ?0 ?\\)|// ?0\\b|\\$\\d ?\\+ ?0\\b|:-0}|\\|\\| echo 0\\b).*");
  private static final Pattern PING = Pattern.compile(
      "(?is)pg_isready.*|(\\w+-cli|m\\w+-?admin) .*ping|mongo.*(ping: ?1|rs.status..\\.ok\\b).*|(psql|m\\w+) .*select 1;?");
  private static final Pattern COUNTS = Pattern.compile("(?s).*\\| *(wc -l|grep -\\w*c)[^|]*(\\|\\| true)?\\s*");
  private static final Map<String, String> NEGATED = Map.of("==", "!=", "!=", "==", "<", ">=", ">=", "<", ">", "<=",
      "<=", ">", "in", "not in", "not in", "in", "matches", "not matches");

  /** {@code wanted} is the value with which the check passes. */
  Optional<Flaw> flaw(Term check, boolean wanted) {
    if (!wanted && check.calls("is_empty")
        && check.arguments().getFirst().node().span().text().matches("(?s)[^|]*\\.stdout(\\.trim\\(\\))?")) {
      return Flaw.of(check, "every answer passes, healthy or not", WANTED_STATE, false);
    }
    var parts = check.parts(part -> commands.of(part).isEmpty());
    var requests = parts.stream().filter(Conditions::isRequest).toList();
    boolean readsOutput = parts.stream().anyMatch(part -> part.isField("stdout|stderr|lines"));
    var test = check.node() instanceof Expression.Binary binary
        ? comparison(check, binary, wanted, requests)
        : anyItem(check, wanted, requests);
    return Flaw.ofAny(Stream.of(tolerance(check, wanted), test,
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

  /** One item of a list of all servers is enough, whichever that is. */
  private Optional<Flaw> anyItem(Term check, boolean wanted, List<Term> requests) {
    boolean isAny = wanted && check.calls("any") && listsAll(requests, 1)
        && !check.node().span().text().matches("(?is).*self.*")
        && check.parts(part -> !Conditions.isRequest(part)).stream()
            .noneMatch(part -> part.calls("where") || part.isField("name|host|address|.*id"));
    return isAny ? otherLine(check) : Optional.empty();
  }

  private Optional<Flaw> comparison(Term check, Expression.Binary test, boolean wanted, List<Term> requests) {
    var left = check.at(test.left()).value();
    var right = check.at(test.right()).value();
    var operator = wanted ? test.operator().symbol() : NEGATED.getOrDefault(test.operator().symbol(), "");
    var searched = operator.endsWith("in") ? right : left;
    var expected = (operator.endsWith("in") ? left : right).text();
    boolean lists = listsAll(requests, 1) && searched.parts(part -> !Conditions.isRequest(part)).stream()
        .noneMatch(part -> part.node() instanceof Expression.Index
            || part.calls("where", "find", "find_all", "after", "before", "get"));
    if (operator.equals("matches")) {
      return substring(check, expected, requests, lists).or(() -> degraded(check, expected));
    }
    if (operator.equals("in")) {
      boolean inText = right.calls("trim", "lower", "text") || right.node() instanceof Expression.Binary
          || (right.node() instanceof Expression.Member && !right.isField("lines"))
          || right.calls(function -> function.signature().result() == Type.Simple.STRING);
      if (left.node() instanceof Expression.Member member && member.name().text().equals("code")
          && left.at(member.target()).value().node() instanceof Expression.RemoteCommand command
          && right.text().contains(Invocation.ITEMS)
          && command.accept().filter(codes -> left.at(codes).text().equals(right.text())).isPresent()) {
        return Flaw.of(check, "every accepted exit code passes", "Compare the `code` with 0.", false);
      }
      return inText ? substring(check, expected, requests, lists) : degraded(check, right.text());
    }
    if (operator.equals("!=") && right.node() instanceof Expression.NoneLiteral && left.calls("query")) {
      return Flaw.of(check, "an error response passes too", "Check the `status` of the response.", false);
    }
    boolean isBadAnswer = expected.matches("000|5\\d\\d")
        || (right.node() instanceof Expression.Template && (expected.isEmpty() || Vocabulary.TROUBLE.names(expected)));
    if ((operator.equals("!=") && isBadAnswer)
        || (operator.startsWith("not ") && expected.matches("(?i)\\W*(status\\W*)?(red|health_err)\\W*"))) {
      return Flaw.of(check, "every other answer passes, healthy or not", WANTED_STATE, false);
    }
    if (left.node() instanceof Expression.Member member
        && (member.name().text() + operator + expected).matches("status>=?0|code(>=0|<=[1-9]|<[2-9])")) {
      return Flaw.of(check, "an error passes too", "Compare it with the value for success.", false);
    }
    if (operator.startsWith(">")
        && test.left().span().text().matches("(?is)(?!.*(count|size))(.*[^a-z])?(lag|behind)([^a-z].*)?")
        && left.parts().stream().anyMatch(Conditions::isRequest)
        && !(operator + literal(right)).matches(">=0|>-.*")) {
      return Flaw.of(check, "passes only while the server lags", "Wait until the lag is below the limit.", false);
    }
    if (whenMissing(searched, check).anyMatch(missing -> operator.equals("==")
        ? missing.equals(literal(right))
        : operator.startsWith("not ")
            ? missing.isEmpty()
            : operator.startsWith("<") && missing.matches("0(m?s|\\.0)?|-\\d.*"))) {
      return missingPasses(check);
    }
    return operator.equals("==") ? degraded(check, expected) : Optional.empty();
  }

  /** What a value may be if the server gives no answer, or one without the number. The check's own command is for {@code gate-true-on-failure}. */
  private static Stream<String> whenMissing(Term term, Term check) {
    var value = term.value();
    return switch (value.node()) {
      case Expression.Binary fallback when fallback.operator() == BinaryOperator.OR_ELSE ->
        Stream.of(literal(value.at(fallback.right())));
      case Expression.Conditional choice ->
        Stream.of(true, false).filter(holds -> isMissing(value.at(choice.condition()), holds))
            .map(holds -> literal(value.at(holds ? choice.then() : choice.otherwise())));
      case Expression.Member output when value.at(output.target()).value()
          .node() instanceof Expression.RemoteCommand command && output.name().text().matches("stdout|lines") -> {
        var text = value.at(output.target()).value().at(command.command()).text();
        boolean isSilent = output.target().equals(command)
            && (command.accept().isPresent() || text.endsWith("|| true"));
        yield ZERO_BY_DEFAULT.matcher(text).matches() || (isSilent && COUNTS.matcher(text).matches())
            ? Stream.of("0")
            : Stream.of("").filter(any -> isSilent && !check.node().span().contains(command.span()));
      }
      case Expression.Call ignored when value.calls("replace")
          && value.arguments().get(1).text().equalsIgnoreCase("null") ->
        Stream.of(literal(value.arguments().getLast()));
      case Expression.Call ignored when value.calls("int", "float", "trim", "lower") ->
        whenMissing(value.arguments().getFirst(), check);
      default -> value.callee().stream()
          .flatMap(callee -> Bodies.statements(callee.node()).stream().flatMap(step -> switch (step) {
            case Statement.Return back ->
              back.value().stream().flatMap(result -> whenMissing(callee.at(result), check));
            case Statement.If branch when isMissing(callee.at(branch.condition()), true) ->
              returned(callee.at(branch.then()));
            case Statement.Try attempt ->
              attempt.rescue().stream().flatMap(rescue -> returned(callee.at(rescue.body())));
            default -> Stream.<String>empty();
          }));
    };
  }

  private static Stream<String> returned(Term block) {
    return Bodies.statements(block.node()).stream().filter(Statement.Return.class::isInstance)
        .flatMap(back -> ((Statement.Return) back).value().stream()).map(result -> literal(block.at(result)));
  }

  private static String literal(Term value) {
    return value.byDefault().node().span().text().replace("\"", "");
  }

  /** Whether a test has this value if the answer is missing. */
  static boolean isMissing(Term test, boolean holds) {
    return switch (test.node()) {
      case Expression.Unary not -> isMissing(test.at(not.operand()), !holds);
      case Expression.Binary both when both.operator() == (holds ? BinaryOperator.OR : BinaryOperator.AND) ->
        isMissing(test.at(both.left()), holds) || isMissing(test.at(both.right()), holds);
      case Expression.Binary binary -> binary.span().text().matches(holds
          ? "(?is).*(\\.code != 0| == (none|\"(null)?\")| in \\[.*\"null\".*])"
          : "(?is).*(\\.code == 0| != (none|\"(null)?\")| matches \"\\^(\\[0-9]|\\\\+d)\\+\\$\")");
      default -> holds && test.calls("is_empty");
    };
  }

  /** Whether a check only shows that a request was answered, and the request itself checks nothing. */
  boolean onlyAnswered(Term check, boolean wanted) {
    return isMissing(check, !wanted) && check.node().span().text().matches("\\w+(\\.code .= 0| .= none)")
        && check.parts().stream().noneMatch(part -> commands.has(Trait.CHECKS, part)
            || (part.calls("find", "first") && !Conditions.isRequest(part)));
  }

  static Optional<Flaw> missingPasses(Term at) {
    return Flaw.of(at, "passes when the server gives no answer", "Treat a missing answer as unhealthy.", false);
  }

  private static Optional<Flaw> otherLine(Term at) {
    return Flaw.of(at, "the line of any other server matches", "Look for the line of this node, or count the lines.",
        false);
  }

  /** Whether a request prints a line for each server, has at most this many commands, and picks none of the servers. */
  private boolean listsAll(List<Term> requests, int most) {
    return requests.stream().map(commands::of)
        .anyMatch(all -> all.stream().anyMatch(one -> commands.is(Trait.LISTS, one)) && all.size() <= most
            && all.stream().noneMatch(
                one -> one.text().replaceAll("(-h |--host[ =]|://)<[\\w.]*>|<[\\w.]*(port|config|home|user)>", "")
                    .matches(most > 1 ? "grep -\\w*c.*|(?!grep)(?s).*[<$].*" : "(?s).*[<$].*")));
  }

  /** {@code accepted} is a state, or several in a list or a pattern. */
  private static Optional<Flaw> degraded(Term check, String accepted) {
    return Stream.of(accepted.split("[^\\w]+", -1)).filter(Vocabulary.RECOVERING::names)
        .filter(state -> state.equals("yellow") || !accepted.matches("(?s).*((\\b0|false|no)\\W*|noout.*)")).findFirst()
        .flatMap(state -> state.equals("yellow")
            ? Flaw.of(check, "`yellow` means that replicas are still missing",
                "Wait for `green`, or until no shard is recovering.", false)
            : Flaw.of(check, "`" + state + "` passes, although recovery may not be over", WANTED_STATE, false));
  }

  /** {@code lists} says whether the text has a line for each server. */
  private Optional<Flaw> substring(Term check, String pattern, List<Term> requests, boolean lists) {
    if (pattern.matches("\\w+(\\|\\w+)++")) {
      return Flaw.ofAny(Stream.of(pattern.split("\\|", -1)).map(one -> substring(check, one, requests, lists)));
    }
    if (lists && pattern.matches("(\\(\\?m\\))?(\\\\[sb]|[A-Za-z_ ^+*|():\"'])++") && !Vocabulary.DOWN.names(pattern)
        && !pattern.matches(".*(DN|Not|self).*")) {
      return otherLine(check);
    }
    if (lists && pattern.matches("<\\w+\\.(name|host|address)>")) {
      return Flaw.of(check, "the node is listed in any state", "Check the state in the line of this node.", false);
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
                && Conditions.acceptsCodes(request.node()) && !request.node().equals(check.node())));
    return Flaw.of(check, "`" + word + "` also matches `" + opposite + "`",
        "Compare the whole answer, or anchor the pattern.", certain);
  }

  /** {@code readsOutput} is false if only the exit status counts. */
  private Optional<Flaw> request(Term request, boolean readsOutput) {
    var all = commands.of(request);
    var programs = all.stream()
        .filter(one -> commands.is(Trait.SHALLOW, one)
            || !(TESTS.contains(one.program()) || FILTERS.contains(one.program())))
        .filter(one -> !request.isChange()
            || !(commands.is(Trait.DISRUPTS, one) && !commands.is(Trait.CHECKS, one)))
        .toList();
    if (!readsOutput && all.size() > 1 && request.node() instanceof Expression.RemoteCommand command
        && ENDS_WELL.matcher(request.at(command.command()).text()).matches()) {
      return Flaw.of(request, "always exits with 0", "End the script with the check itself, and use `accept`.", true);
    }
    if (all.stream().anyMatch(one -> commands.is(Trait.ONE_SERVER, one))
        && programs.stream().allMatch(one -> FIXED_HOST.matcher(one.text()).matches())) {
      return Flaw.of(request, "asks the same address for every node", "Ask `localhost`, or the `host` of the node.",
          false);
    }
    var loose = Flaw.ofAll(all.stream().filter(one -> one.program().equals("grep"))
        .map(grep -> grep.text().matches(".* -[a-zA-Z]*[wxv].*")
            ? Optional.<Flaw>empty()
            : substring(request, grep.words().getLast(), List.of(request),
                !readsOutput && listsAll(List.of(request), 2))));
    if (request.node() instanceof Expression.RemoteCommand command
        && command.command().span().text().contains("/dev/tcp/")
        && !readsOutput && programs.stream().allMatch(one -> one.program().matches("bash|exec|:"))) {
      return starting(request);
    }
    if (loose.isPresent() || programs.isEmpty()) {
      return loose;
    }
    var first = programs.getFirst();
    if (first.text().contains(".some(") && listsAll(List.of(request), 1)) {
      return otherLine(request);
    }
    if (first.program().equals("journalctl") && !first.has("--since.*|-S|-f|.*INVOCATION.*")) {
      return Flaw.of(request, "a line from before the change matches", WANTED_STATE, false);
    }
    if (!readsOutput && all.stream().noneMatch(one -> TESTS.contains(one.program()))
        && programs.stream().allMatch(one -> commands.is(Trait.EXITS_ZERO, one))) {
      boolean lacksFail = first.program().equals("curl") && !first.text().matches("(?s).* (-[a-zA-Z]*f|--fail).*");
      return Flaw.of(request, "`" + first.program() + "` exits with 0 even if the answer is bad",
          lacksFail ? "Add `-f`, so that an HTTP error fails, or check the output." : WANTED_STATE,
          lacksFail && commands.is(Trait.CHECKS, first));
    }
    // A replica answers a ping long before it has caught up.
    boolean replicates = Vocabulary.REPLICATION.names(request.module().unit().span().text())
        || Vocabulary.FOLLOWER.names(request.module().unit().span().text());
    if (programs.stream().allMatch(one -> !commands.is(Trait.STATELESS, one) && (commands.is(Trait.SHALLOW, one)
        || (replicates && PING.matcher(one.text()).matches())))) {
      return starting(request);
    }
    return readsOutput || first.text().contains("wait_for_no_")
        ? Optional.empty()
        : degraded(request, all.getLast().text().contains("yellow") ? "yellow" : "");
  }

  private static Optional<Flaw> starting(Term request) {
    return Flaw.of(request, "can pass while the server is still starting",
        "Also ask the server whether it is ready and has caught up.", false);
  }
}
