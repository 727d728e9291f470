package dev.upg.language.parse;

import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Words of other languages, and what does the same here. */
final class ForeignWords {
  private static final Map<String, String> BEGINNING = Map.ofEntries(Map.entry("var", "let"), Map.entry("val", "let"),
      Map.entry("const", "let"), Map.entry("set", "let"), Map.entry("local", "let"), Map.entry("export", "let"),
      Map.entry("for", "foreach"), Map.entry("each", "foreach"), Map.entry("loop", "foreach"),
      Map.entry("while", "wait until"), Map.entry("until", "wait until"), Map.entry("unless", "if not"),
      Map.entry("switch", "if"),
      Map.entry("match", "if"), Map.entry("case", "if"), Map.entry("import", "use"), Map.entry("from", "use"),
      Map.entry("include", "use"), Map.entry("require_once", "use"), Map.entry("print", "say"),
      Map.entry("echo", "say"), Map.entry("log", "say"), Map.entry("debug", "say"), Map.entry("throw", "fail"),
      Map.entry("raise", "fail"), Map.entry("exit", "fail"), Map.entry("def", "fun"), Map.entry("func", "fun"),
      Map.entry("fn", "fun"), Map.entry("function", "fun"), Map.entry("struct", "record"),
      Map.entry("class", "record"), Map.entry("alias", "type"), Map.entry("typedef", "type"),
      Map.entry("environment", "env"), Map.entry("sleep", "pause"),
      Map.entry("assert", "require"), Map.entry("run", "remote"), Map.entry("shell", "remote"),
      Map.entry("command", "remote"), Map.entry("ssh", "remote"), Map.entry("exec", "remote"),
      Map.entry("sudo", "remote"), Map.entry("task", "step"), Map.entry("block", "step"),
      Map.entry("vars", "let"), Map.entry("variables", "let"), Map.entry("handler", "action"),
      Map.entry("retry", "wait until"), Map.entry("repeat", "wait until"), Map.entry("parallel", "foreach"));

  private static final String FUNCTION = "Use `action name(node: node) { … }` to change nodes, `probe` to read from them, or `fun` to compute a value.";

  private static final String CHOICE = "Write `if … { … } else if … { … } else { … }`.";
  private static final String VALUES = "Use `let name = value` for a fixed value, or `param name: type` for one that is passed to the run.";
  private static final String AGAIN = "To wait for a condition, use `wait until … timeout 5m`. To retry a command, use `remote node retry 3 times \"…\"`; for any failed statement, `upg run --on-failure retry=3`.";

  private static final Map<String, String> HELPS = Map.ofEntries(Map.entry("while",
      "Loop over a list with `foreach item in list { … }`, or poll with `wait until … timeout 5m`."),
      Map.entry("switch", CHOICE), Map.entry("match", CHOICE), Map.entry("case", CHOICE),
      Map.entry("sleep", "Write `pause 10s`. To wait for a condition, use `wait until … timeout 5m`."),
      Map.entry("from", "Write `use module`, then call its functions as `module.name(…)`."),
      Map.entry("sudo", "Write `remote node as \"root\" \"command\"`."), Map.entry("def", FUNCTION),
      Map.entry("function", FUNCTION), Map.entry("vars", VALUES), Map.entry("variables", VALUES),
      Map.entry("retry", AGAIN), Map.entry("repeat", AGAIN),
      Map.entry("parallel", "`foreach node in nodes batch 3 { … }` works on three nodes at a time."),
      Map.entry("exit",
          "Use `fail \"why\"` to stop with an error. A successful run finishes after its last statement."));

  /** They have a condition before a block, so that a mistake may be found far behind them. */
  static final Set<String> WITH_BLOCK = Set.of("while", "until", "for", "unless", "switch", "match", "case");

  private static final Map<String, String> CONTINUING = Map.of("elif", "else if", "elsif", "else if", "elseif",
      "else if");

  /** Clauses by the words of other tools. */
  private static final Map<String, String> CLAUSES = Map.ofEntries(Map.entry("when", "where"),
      Map.entry("sort", "order"), Map.entry("orderby", "order"), Map.entry("sorted", "order"),
      Map.entry("serial", "batch"), Map.entry("forks", "batch"),
      Map.entry("delay", "every"), Map.entry("interval", "every"), Map.entry("within", "timeout"),
      Map.entry("limit", "timeout"), Map.entry("retries", "timeout"), Map.entry("tries", "timeout"),
      Map.entry("attempts", "timeout"),
      Map.entry("user", "as"), Map.entry("become_user", "as"), Map.entry("become", "as"), Map.entry("cwd", "in"),
      Map.entry("chdir", "in"), Map.entry("dir", "in"), Map.entry("environment", "env"), Map.entry("input", "stdin"),
      Map.entry("otherwise", "else"), Map.entry("of", "in"), Map.entry("from", "in"),
      Map.entry("for", "until"));

  private static final Map<String, String> OPERATORS = Map.of("is", "==", "eq", "==", "equals", "==", "isnt", "!=",
      "ne",
      "!=", "like", "matches");

  /** What ends a block elsewhere. */
  static final Set<String> ENDING = Set.of("end", "fi", "done", "endif", "endfor", "esac");
  static final Set<String> LEAVING = Set.of("break", "continue", "pass", "next");

  private ForeignWords() {}

  /** What a word at the beginning of a statement stands for. */
  static Optional<String> beginning(String word) {
    return Optional.ofNullable(BEGINNING.get(word));
  }

  /** A sentence where the one word isn't all that is different. */
  static Optional<String> help(String word) {
    return Optional.ofNullable(HELPS.get(word));
  }

  /** What a word behind a block stands for. */
  static Optional<String> continuing(String word) {
    return Optional.ofNullable(CONTINUING.get(word));
  }

  /** What a word behind a value stands for. */
  static Optional<String> clause(String word) {
    return Optional.ofNullable(CLAUSES.get(word));
  }

  /** An operator that elsewhere is a word, or another one. */
  static Optional<String> operator(String word) {
    return Optional.ofNullable(OPERATORS.get(word));
  }
}
