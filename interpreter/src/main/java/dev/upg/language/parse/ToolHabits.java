package dev.upg.language.parse;

import static dev.upg.language.parse.Mismatch.unexpected;

import dev.upg.grammar.UpgParser;
import dev.upg.grammar.UpgParser.EvaluateStatementContext;
import dev.upg.grammar.UpgParser.GroupContext;
import dev.upg.grammar.UpgParser.MapPrimaryContext;
import dev.upg.grammar.UpgParser.ParenthesesPrimaryContext;
import dev.upg.grammar.UpgParser.StepStatementContext;
import dev.upg.language.diagnostic.Code;
import dev.upg.language.diagnostic.Diagnostic;
import dev.upg.language.source.Span;

import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Whole forms of Ansible's playbooks, of the shell and of Python: where one is met, the line is told by what it means there. */
final class ToolHabits {
  private static final Pattern SHELL_TEST = Pattern
      .compile("\\s*(\\}?\\s*el(se )?if|if|while)\\s+(\\[\\[?\\s.*\\s]|test\\s).*");
  private static final Pattern YAML = Pattern.compile("\\s*(-\\s+)?([\\p{L}_][\\w.]*):(\\s.*)?");
  private static final Pattern HYPHENS = Pattern.compile("[\\p{L}_][\\p{L}\\p{N}_]*(-[\\p{L}\\p{N}_]+)++");
  private static final Set<String> PREFIXES = Set.of("f", "r", "b", "u", "fr", "rf");

  /** Keywords of Ansible's plays and tasks, by its page "Playbook Keywords". */
  private static final Map<String, String> KEYWORDS = Map.ofEntries(Map.entry("hosts", "foreach node in group { … }"),
      Map.entry("name", "step \"…\" { … }"), Map.entry("command", "remote node \"…\""),
      Map.entry("shell", "remote node \"…\""), Map.entry("vars", "let name = value"),
      Map.entry("serial", "foreach node in group batch 1 { … }"), Map.entry("become", "remote node as \"root\" \"…\""),
      Map.entry("become_user", "remote node as \"user\" \"…\""), Map.entry("when", "if condition { … }"),
      Map.entry("register", "let result = remote node \"…\""), Map.entry("until", "wait until condition timeout 5m"),
      Map.entry("block", "try { … } rescue problem { … }"), Map.entry("pause", "pause 30s"),
      Map.entry("debug", "say \"…\""), Map.entry("msg", "say \"…\""), Map.entry("fail", "fail \"…\""));

  private static final Set<String> LISTS = Set.of("tasks", "pre_tasks", "post_tasks", "roles", "handlers",
      "gather_facts");

  /** What stands behind a task there, or behind a command in a script. */
  private static final Map<String, String> BEHIND_COMMANDS = Map.of("register", "let result = remote node \"…\"",
      "when",
      "if condition { remote node \"…\" }", "if", "if condition { remote node \"…\" }", "unless",
      "if not condition { remote node \"…\" }", "ignore_errors", "remote node accept [0, 1] \"…\"", "failed_when",
      "remote node accept [0, 1] \"…\"", "changed_when", "probe node \"…\"", "until",
      "wait until condition timeout 5m");

  private ToolHabits() {}

  static Optional<Diagnostic> of(Mismatch wrong) {
    var at = wrong.span();
    var line = at.file().lineText(at.line());
    return shellTest(at, line).or(() -> yaml(wrong, at, line)).or(() -> hyphen(wrong)).or(() -> interpolation(wrong))
        .or(() -> behindValue(wrong)).or(() -> hostsInPlaybook(wrong)).or(() -> untitledStep(wrong))
        .or(() -> secondText(wrong)).or(() -> shellFunction(wrong));
  }

  /** {@code if [ -f /tmp/x ]; then}. */
  private static Optional<Diagnostic> shellTest(Span at, String line) {
    return Optional.of(SHELL_TEST.matcher(line)).filter(Matcher::matches).map(
        test -> unexpected("A shell test must run on a node", part(at, test.start(3), test.end(3)),
            "this is shell syntax")
            .help("Write `if (probe node accept [0, 1] \"test -f /path\").code == 0 { … }`."));
  }

  /** {@code - hosts: kv}, or {@code serial: 1}. */
  private static Optional<Diagnostic> yaml(Mismatch wrong, Span at, String line) {
    var entry = YAML.matcher(line);
    int column = at.column() - 1;
    if (!entry.matches() || !(column == entry.end(2) && wrong.is(UpgParser.COLON)
        || entry.group(1) != null && column == entry.start(1))) {
      return Optional.empty();
    }
    var key = entry.group(2);
    return Optional.of(unexpected("upg playbooks aren't YAML", part(at, entry.start(2), entry.end(2) + 1),
        LISTS.contains(key)
            ? "remove this and list the statements directly"
            : "write `" + KEYWORDS.getOrDefault(key, "let " + key + " = value") + "`"));
  }

  /** {@code param kv-version: version}. */
  private static Optional<Diagnostic> hyphen(Mismatch wrong) {
    if (!wrong.is(UpgParser.MINUS) || !wrong.isBehind(UpgParser.NAME) || wrong.expects(UpgParser.MINUS)) {
      return Optional.empty();
    }
    var text = wrong.file().text();
    return Optional.of(HYPHENS.matcher(text).region(wrong.before().start(), text.length())).filter(Matcher::lookingAt)
        .map(name -> unexpected("Names can't contain `-`", new Span(wrong.file(), name.start(), name.end()),
            "write `" + name.group().replace('-', '_') + "`"));
  }

  /** {@code say {{ version }}}, {@code f"…"}. */
  private static Optional<Diagnostic> interpolation(Mismatch wrong) {
    if (wrong.is(UpgParser.LBRACE) && wrong.isBehind(UpgParser.LBRACE) && wrong.isJoined()) {
      return Optional.of(unexpected("`{{ … }}` isn't upg syntax", wrong.both(), "this is a Jinja template")
          .help("Write just the name. Inside a string, use `\"… ${name} …\"`."));
    }
    if (wrong.is(UpgParser.STRING_START, UpgParser.RAW_START) && wrong.isBehind(UpgParser.NAME) && wrong.isJoined()
        && PREFIXES.contains(wrong.before().text())) {
      return Optional.of(unexpected("Strings take no prefix", wrong.before(), "remove this")
          .help("Interpolation works in every string: `\"… ${name} …\"`."));
    }
    return Optional.empty();
  }

  /** {@code remote node "…" register said}, {@code let x = a if c else b}, {@code remote node "ls" > /tmp/x}. */
  private static Optional<Diagnostic> behindValue(Mismatch wrong) {
    var own = BEHIND_COMMANDS.get(wrong.text());
    if (own != null && wrong.isBehindString() && !wrong.beginsLine() && wrong.isIn(UpgParser.REMOTE, UpgParser.PROBE)) {
      return Optional.of(wrong.error("Nothing can follow the command string", "the command ends before this")
          .help("Write `" + own + "`."));
    }
    if (wrong.is(UpgParser.IF) && wrong.expects(UpgParser.PLUS) && !wrong.beginsLine()
        && !(wrong.context() instanceof EvaluateStatementContext)) {
      return Optional
          .of(wrong.error("`if` must come first in a conditional expression", "the expression ends before this")
              .help("Write `if condition then value else value`."));
    }
    var sign = wrong.before();
    if (wrong.isBehind(UpgParser.GREATER, UpgParser.LESS) && wrong.is(UpgParser.SLASH)
        && sign.file().text().substring(0, sign.start()).stripTrailing().endsWith("\"")) {
      return Optional
          .of(unexpected("A redirection must be inside the command string", sign, "the command ends before this")
              .help("Write `remote node \"… " + sign.text() + " /path\"`."));
    }
    return Optional.empty();
  }

  /** {@code inventory "hosts.ini"}, {@code group kv { hosts: ["a", "b"] }}. */
  private static Optional<Diagnostic> hostsInPlaybook(Mismatch wrong) {
    boolean isFile = wrong.is(UpgParser.STRING_START) && wrong.isBehind(UpgParser.INVENTORY);
    boolean isList = wrong.is(UpgParser.LBRACKET) && wrong.isBehind(UpgParser.COLON)
        && wrong.around(GroupContext.class).isPresent();
    return isFile || isList
        ? Optional.of(wrong.error("Hosts belong in an inventory file, passed with `-i`", "not allowed in a playbook")
            .help(
                "Declare only the groups here: `inventory { group kv { nodes 3.. } }`. Then run with `-i hosts.ini`."))
        : Optional.empty();
  }

  /** {@code step { … }}: the block is read as a map. */
  private static Optional<Diagnostic> untitledStep(Mismatch wrong) {
    var map = wrong.around(MapPrimaryContext.class);
    return wrong.around(StepStatementContext.class).map(step -> wrong.spans().after(step.start))
        .filter(gap -> map.isPresent()
            && wrong.spans().between(gap.end(), map.get().start.getStartIndex()).text().isBlank())
        .map(gap -> Diagnostic.error(Code.MISSING_CLAUSE, "`step` needs a title", gap, "expected a string")
            .help("Write `step \"restart\" { … }`. The title appears in the run's output."));
  }

  /** {@code say("x", version)}. */
  private static Optional<Diagnostic> secondText(Mismatch wrong) {
    if (!wrong.is(UpgParser.COMMA) || !(wrong.context() instanceof ParenthesesPrimaryContext brackets)) {
      return Optional.empty();
    }
    var telling = Pattern.compile("\\s*(say|fail|confirm)\\s*")
        .matcher(wrong.file().lineText(brackets.start.getLine()));
    return telling.lookingAt() && telling.end() == brackets.start.getCharPositionInLine()
        ? Optional.of(wrong.error("`" + telling.group(1) + "` takes one string", "expected `)`")
            .help("Use string interpolation: `" + telling.group(1) + " \"… ${value} …\"`."))
        : Optional.empty();
  }

  /** {@code restart() { … }}. */
  private static Optional<Diagnostic> shellFunction(Mismatch wrong) {
    var name = wrong.first();
    if (!wrong.is(UpgParser.LBRACE) || !wrong.isBehind(UpgParser.RPAREN) || !wrong.isIn(UpgParser.NAME)
        || !(wrong.context() instanceof EvaluateStatementContext) || ForeignWords.beginning(name.text()).isPresent()) {
      return Optional.empty();
    }
    return Optional.of(unexpected("Declare a function with `action`, `probe` or `fun`", name, "this is read as a call")
        .help("Use `action " + name.text()
            + "(node: node) { … }` to change nodes, `probe` to read from them, or `fun` to compute a value."));
  }

  /** A stretch of the line of a place. */
  private static Span part(Span at, int from, int to) {
    int line = at.file().lineStart(at.line());
    return new Span(at.file(), line + from, line + to);
  }
}
