package dev.upg.run.event;

import dev.upg.language.diagnostic.Code;
import dev.upg.language.diagnostic.Diagnostic;
import dev.upg.language.diagnostic.Label;
import dev.upg.language.diagnostic.Note;
import dev.upg.language.library.LibrarySource;
import dev.upg.language.source.Lines;
import dev.upg.language.source.Span;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A failure for the operator: named facts, with the chain of calls folded into two places. The journal keeps the one that ended a run.
 *
 * @param code such as {@code UPG9001}
 * @param facts {@code at}, {@code library} and {@code result}, where they say something, and the notes of the diagnostic
 */
public record Cause(String code, String title, List<Note> facts) {
  /** The fact for the screen that names the node, the step and the place in the user's files. */
  public static final String WHERE = "where";
  private static final String LIBRARY = "library";
  /** A place ends with the playbook's call. A ready-made playbook is named as it is typed, without an extension. */
  private static final Pattern IN_OWN_FILE = Pattern.compile("\\.\\w+:\\d+:\\d+$");
  private static final Set<String> ADVICE = Set.of("help", "more");
  /** Their label says only that a condition is false. */
  private static final Set<Code> OF_CONDITION = Set.of(Code.NOT_MET, Code.GUARD_BROKEN);
  /** Their label adds nothing to the title. */
  private static final Set<Code> SELF_EXPLANATORY = Set.of(Code.FAILED_BY_PLAYBOOK, Code.INTERRUPTED);
  /** Their label is about an expression. */
  private static final Set<Code> OF_EXPRESSION = Set.of(Code.NOT_MET, Code.WAIT_TIMED_OUT, Code.GUARD_BROKEN,
      Code.BAD_VALUE);

  public Cause {
    facts = List.copyOf(facts);
  }

  public static Cause of(Diagnostic diagnostic) {
    boolean inLibrary = diagnostic.origin().filter(label -> LibrarySource.contains(label.span())).isPresent();
    // `more` continues the title. A script of the library says in its error output what is wrong.
    var first = new HashSet<>(inLibrary ? Set.of("more", "stderr") : Set.of("more"));
    if (diagnostic.code() == Code.NODES_FAILED
        && diagnostic.notes().stream().anyMatch(note -> note.name().equals("more"))) {
      // There it continues the first node's message.
      first.add(diagnostic.notes().getFirst().name());
    }
    var facts = new ArrayList<>(diagnostic.notes().stream().filter(note -> first.contains(note.name())).toList());
    diagnostic.at().ifPresent(outer -> {
      var inner = diagnostic.origin().orElse(outer);
      facts.addAll(places(outer.span(), inner.span(), diagnostic.related()));
      var result = result(diagnostic, inner);
      if (!result.isEmpty()) {
        facts.add(new Note("result", result));
      }
    });
    diagnostic.notes().stream().filter(note -> !first.contains(note.name())).forEach(facts::add);
    return new Cause(diagnostic.code().id(), diagnostic.title(), facts);
  }

  private static List<Note> places(Span outer, Span inner, List<Label> related) {
    if (LibrarySource.contains(outer)) {
      return List.of(new Note(LibrarySource.contains(inner) ? LIBRARY : "at", inner.toString()));
    }
    if (inner.equals(outer)) {
      // What concerns the whole run points at the playbook's title.
      return outer.file().lineText(outer.line()).startsWith("playbook ")
          ? List.of()
          : List.of(new Note("at", outer.toString()));
    }
    var calls = related.stream().filter(label -> label.text().equals(Label.CALLED_FROM_HERE)).map(Label::span);
    var at = new Note("at", at(Stream.concat(Stream.of(inner), calls).map(Span::toString), outer.toString()));
    return LibrarySource.contains(inner) ? List.of(at, new Note(LIBRARY, inner.toString())) : List.of(at);
  }

  /** The innermost place in the user's files, and the playbook's call that led there. */
  public static String at(Stream<String> innermostFirst, String outer) {
    return innermostFirst.filter(place -> !LibrarySource.contains(place)).findFirst()
        .map(place -> place + ", called from ").orElse("") + outer;
  }

  private static String result(Diagnostic diagnostic, Label inner) {
    var notes = diagnostic.notes();
    if (SELF_EXPLANATORY.contains(diagnostic.code())
        || (OF_CONDITION.contains(diagnostic.code()) && LibrarySource.contains(inner.span()))
        || notes.stream().anyMatch(note -> note.text().endsWith(inner.text()))) {
      return "";
    }
    var source = "`" + inner.span().text().strip() + "`";
    boolean needsSource = OF_EXPRESSION.contains(diagnostic.code()) && !LibrarySource.contains(inner.span())
        && !source.contains("\n") && notes.stream().noneMatch(note -> note.text().startsWith(source));
    return inner.text() + (needsSource ? ": " + source : "");
  }

  /** Whether it arose in the library. */
  public boolean isOfLibrary() {
    return facts.stream().anyMatch(fact -> fact.name().equals(LIBRARY));
  }

  /** The facts for the operator: without the library's places, conditions and scripts, and with one that says where it happened. */
  public List<Note> visibleFacts() {
    var visible = LibrarySource.withoutScripts(facts).stream().filter(fact -> switch (fact.name()) {
      case LIBRARY, "at", "node", "step" -> false;
      case Note.VALUE, "took" -> !isOfLibrary();
      case "written in" -> !LibrarySource.contains(fact.text());
      default -> true;
    }).map(this::withoutScript).collect(Collectors.toCollection(ArrayList::new));
    var place = fact("at").filter(at -> !LibrarySource.contains(at) && IN_OWN_FILE.matcher(at).find());
    var where = Stream.of(fact("node"), fact("step").map(step -> "step `" + step + "`"), place)
        .flatMap(Optional::stream)
        .collect(Collectors.joining(", "));
    if (!where.isEmpty()) {
      int help = visible.stream().map(Note::name).toList().indexOf("help");
      visible.add(help < 0 ? visible.size() : help, new Note(WHERE, where));
    }
    return visible;
  }

  /** For a failure in a run of this playbook, whose calls may not lead up to it yet. */
  public Cause inPlaybook(String file) {
    return IN_OWN_FILE.matcher(file + ":1:1").find()
        ? this
        : new Cause(code, title, facts.stream().filter(fact -> !fact.name().equals("at")).toList());
  }

  /** A script of the library is known by its opening comment. */
  private Note withoutScript(Note fact) {
    return fact.name().equals("command") && isOfLibrary()
        ? Lines.openingComment(fact.text()).map(title -> new Note(fact.name(), title)).orElse(fact)
        : fact;
  }

  private Optional<String> fact(String name) {
    return facts.stream().filter(fact -> fact.name().equals(name)).findFirst().map(Note::text);
  }

  /** The texts that may say what to type. */
  public Stream<String> advice() {
    return Stream.concat(Stream.of(title), facts.stream().filter(fact -> ADVICE.contains(fact.name())).map(Note::text));
  }

  /** Playbooks, the library and the engine word their advice for a run that can be continued. This is for one that can only start over. */
  public Cause startingOver() {
    UnaryOperator<String> reword = text -> text.replace("`upg resume`", "the same command again")
        .replace("`upg resume --", "the same command with `--")
        .replace("`upg rollback`", "the same command with `--on-failure rollback`");
    return new Cause(code, reword.apply(title), facts.stream()
        .map(fact -> ADVICE.contains(fact.name()) ? new Note(fact.name(), reword.apply(fact.text())) : fact).toList());
  }

  /** The same with each text replaced. */
  public Cause masked(UnaryOperator<String> mask) {
    return new Cause(code, mask.apply(title),
        facts.stream().map(fact -> new Note(fact.name(), mask.apply(fact.text()))).toList());
  }
}
