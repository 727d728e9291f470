package dev.upg.language.check;

import dev.upg.language.diagnostic.Spelling;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The marks of one function.
 *
 * @param all the valid ones
 * @param mistakes the others. They are errors only for lint, because releases have run such files
 */
public record Marks(List<Mark> all, List<Mistake> mistakes) {
  public static final Marks NONE = new Marks(List.of(), List.of());

  /**
   * A line that starts with {@code @} and is no valid mark.
   *
   * @param name of the mark as written, like {@code rest}
   * @param word the part of its line that is wrong
   */
  public record Mistake(String name, String rest, String title, String word, String label) {}

  static Marks parse(CheckedFunction function) {
    var lines = function.declaration().doc().lines().filter(line -> line.startsWith("@"))
        .map(line -> List.of((line.substring(1).strip() + " ").split("\\s+", 2))).toList();
    var written = new ArrayList<Mark>();
    var mistakes = new ArrayList<Mistake>();
    for (var line : lines) {
      var name = line.getFirst();
      var rest = line.getLast().strip();
      Mark.Kind.named(name).ifPresentOrElse(kind -> written.add(new Mark(kind, rest)),
          () -> mistakes.add(new Mistake(name, rest, "Unknown mark `@" + name + "`", "@" + name,
              Spelling.nearest(name, Stream.of(Mark.Kind.values()).map(Mark.Kind::word).toList())
                  .map(near -> "did you mean `@" + near + "`?").orElse("not a mark"))));
    }
    var arguments = new MarkArguments(function, new Marks(written, List.of()));
    var valid = new ArrayList<Mark>();
    written.forEach(mark -> arguments.mistake(mark).ifPresentOrElse(mistakes::add, () -> valid.add(mark)));
    return new Marks(List.copyOf(valid), List.copyOf(mistakes));
  }

  public Optional<Mark> get(Mark.Kind kind) {
    for (var mark : all) {
      if (mark.kind() == kind) {
        return Optional.of(mark);
      }
    }
    return Optional.empty();
  }

  public boolean has(Mark.Kind kind) {
    return get(kind).isPresent();
  }

  public Optional<Mark.Step> step() {
    return get(Mark.Kind.STEP).map(Mark::rest).flatMap(Mark.Step::named);
  }

  /** Whether lint takes the function for a health check. */
  public boolean checksHealth() {
    return has(Mark.Kind.GATE) || step().equals(Optional.of(Mark.Step.CHECK));
  }

  /** Whether upg itself calls the function at the end of a run. */
  public boolean isCalledAtEnd() {
    return has(Mark.Kind.STATUS) || has(Mark.Kind.DOWN) || has(Mark.Kind.STOPPED);
  }

  /** The probes that upg itself calls with the function's arguments. */
  public List<String> probes() {
    return all.stream().filter(mark -> mark.kind() == Mark.Kind.INTERLOCK || mark.kind() == Mark.Kind.RESUMABLE
        || mark.kind() == Mark.Kind.REMEDIES)
        .flatMap(mark -> mark.words().stream()).toList();
  }

  public boolean isClusterGate() {
    return all.contains(new Mark(Mark.Kind.GATE, ""));
  }

  public boolean isNodeGate() {
    return all.contains(new Mark(Mark.Kind.GATE, "node"));
  }

  /** The parameters and fields that a gate checks, if it says so. An invalid {@code @covers} covers nothing. */
  public Optional<List<String>> covered() {
    return mistakes.stream().anyMatch(mistake -> mistake.name().equals(Mark.Kind.COVERS.word()))
        ? Optional.of(List.of())
        : get(Mark.Kind.COVERS).map(mark -> mark.words().stream().filter(word -> !word.equals("none")).toList());
  }
}
