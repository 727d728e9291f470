package dev.upg.lint.flow;

import dev.upg.language.check.CheckedFunction;
import dev.upg.language.check.CheckedModule;
import dev.upg.language.diagnostic.Spelling;
import dev.upg.language.tree.Name;
import dev.upg.language.tree.Parameter;
import dev.upg.language.type.Type;
import dev.upg.language.value.Quantities;
import dev.upg.language.value.Version;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;

/**
 * What a function says of itself, in lines of its {@code ##} comment that begin with {@code @}:
 *
 * <pre>
 * &#64;disrupts                    its node, or the cluster, doesn't serve after it
 * &#64;gate, &#64;gate node            what it waits for, or its truth, says that the cluster, or only a node, is healthy
 * &#64;covers PARAMETER[.FIELD], … the gate checks these nodes, and no others
 * &#64;undo NAME                   this function takes it back
 * &#64;scope NAME                  this scope does it and takes it back
 * &#64;takes DURATION              what it asks for takes so long: a shorter wait ends too early
 * &#64;least PARAMETER DURATION    the same of a parameter
 * &#64;keeps PARAMETER             so many old versions are kept
 * &#64;leader-last NAME            of several nodes those go last of which this probe is true
 * &#64;after NAME, …               where these are called too, it comes after them
 * &#64;needs NAME, …               one of these checks comes before it, for the same node; `for GROUP, …` limits it to these groups
 * &#64;versions PARAMETER FROM TO  the versions that are known; TO may be left out
 * &#64;deprecated [use NAME] WHY   not to be used any more
 * &#64;internal                    not listed
 * </pre>
 */
public record Marks(List<Mark> all) {
  static final Marks NONE = new Marks(List.of());

  /** @param rest what stands behind the name, on the same line */
  public record Mark(String name, String rest) {
    /** Without the {@link #groups}. */
    public List<String> words() {
      var all = split();
      return groups().isEmpty() ? all : all.subList(0, all.indexOf("for"));
    }

    /** The inventory groups that {@code @needs … for} names. Empty if the mark applies to every node. */
    public List<String> groups() {
      return split().stream().dropWhile(word -> !(name.equals("needs") && word.equals("for"))).skip(1).toList();
    }

    private List<String> split() {
      return rest.isEmpty() ? List.of() : List.of(rest.split("[\\s,]+"));
    }
  }

  public Marks {
    all = List.copyOf(all);
  }

  /**
   * @param title what is wrong with a mark
   * @param word the part of its line that is wrong
   * @param label said of that part
   */
  public record Mistake(String title, String word, String label) {}

  /** Those that can be read; of the others a rule tells. */
  public static Marks of(CheckedFunction function) {
    var written = written(function);
    return written.isEmpty()
        ? NONE
        : new Marks(written.stream().filter(mark -> mistake(mark, function).isEmpty()).toList());
  }

  /** What is wrong with a mark of a function; empty when it is as it should be. */
  public static Optional<Mistake> mistake(Mark mark, CheckedFunction function) {
    return MarkForm.mistake(mark, function);
  }

  /** Whether there is a mark of this name. */
  public static boolean isOne(String name) {
    return MarkForm.names().contains(name);
  }

  /** All marks of a function, those that can't be read, too. */
  public static List<Mark> written(CheckedFunction function) {
    var doc = function.declaration().doc();
    if (doc.indexOf('@') < 0) {
      return List.of();
    }
    var marks = new ArrayList<Mark>();
    doc.lines().filter(line -> line.startsWith("@")).forEach(line -> {
      var parts = line.substring(1).strip().split("\\s+", 2);
      marks.add(new Mark(parts[0], parts.length < 2 ? "" : parts[1].strip()));
    });
    return marks;
  }

  public Optional<Mark> get(String name) {
    return all.stream().filter(mark -> mark.name.equals(name)).findFirst();
  }

  public boolean has(String name) {
    return get(name).isPresent();
  }

  /** The marks there are, and what stands behind the name of each. */
  private enum MarkForm {
    DISRUPTS("", 0, 0), GATE("[node]", 0, 1, Word.NODE), UNDO("NAME", 1, 1, Word.FUNCTION), SCOPE("NAME", 1, 1,
        Word.FUNCTION), TAKES("DURATION", 1, 1, Word.DURATION), LEAST("PARAMETER DURATION", 2, 2, Word.PARAMETER,
            Word.DURATION), KEEPS("PARAMETER", 1, 1, Word.PARAMETER), LEADER_LAST("NAME", 1, 1,
                Word.FUNCTION), AFTER("NAME, …", 1, Integer.MAX_VALUE, Word.FUNCTION), VERSIONS("PARAMETER FROM [TO]",
                    2,
                    3, Word.PARAMETER, Word.VERSION), DEPRECATED("[use NAME] WHY", 1, Integer.MAX_VALUE,
                        Word.TEXT), COVERS("PARAMETER[.FIELD], …", 1, Integer.MAX_VALUE,
                            Word.FIELD), NEEDS("NAME, … [for GROUP, …]", 1, Integer.MAX_VALUE,
                                Word.FUNCTION), INTERNAL("", 0, 0);

    private enum Word { NODE, FUNCTION, DURATION, PARAMETER, FIELD, VERSION, TEXT }

    private final String shown;
    private final int least;
    private final int most;
    private final List<Word> words;

    /** @param words the last one stands for all that follow it */
    MarkForm(String shown, int least, int most, Word... words) {
      this.shown = shown;
      this.least = least;
      this.most = most;
      this.words = List.of(words);
    }

    private String word() {
      return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    static List<String> names() {
      return Arrays.stream(values()).map(MarkForm::word).toList();
    }

    /** What is wrong with a mark; empty when it is as it should be. */
    static Optional<Mistake> mistake(Mark mark, CheckedFunction function) {
      var form = Arrays.stream(values()).filter(one -> one.word().equals(mark.name())).findFirst();
      return form.isEmpty()
          ? Optional.of(new Mistake("Unknown mark `@" + mark.name() + "`", "@" + mark.name(),
              Spelling.nearest(mark.name(), names()).map(near -> "did you mean `@" + near + "`?")
                  .orElse("not a mark")))
          : form.get().of(mark, function);
    }

    private Optional<Mistake> of(Mark mark, CheckedFunction function) {
      var written = mark.words();
      if (written.size() < least || written.size() > most) {
        return Optional.of(new Mistake("Invalid arguments for `@" + word() + "`", "@" + mark.name(),
            "expected `@" + word() + (shown.isEmpty() ? "" : " " + shown) + "`"));
      }
      for (int i = 0; i < written.size(); i++) {
        var wrong = wrong(words.get(Math.min(i, words.size() - 1)), written.get(i), function);
        if (wrong.isPresent()) {
          return Optional.of(new Mistake("Invalid arguments for `@" + word() + "`", written.get(i), wrong.get()));
        }
      }
      return Optional.empty();
    }

    private static Optional<String> wrong(Word word, String written, CheckedFunction function) {
      return switch (word) {
        case TEXT -> Optional.empty();
        case NODE -> written.equals("node") ? Optional.empty() : Optional.of("expected `node` or nothing");
        case DURATION -> Quantities.duration(written).isPresent()
            ? Optional.empty()
            : Optional.of("expected a duration like `30s`");
        case VERSION -> isVersion(written) ? Optional.empty() : Optional.of("expected a version like `2.5.0`");
        case PARAMETER -> among(function.parameters().stream().map(Parameter::name).map(Name::text).toList(), written,
            "not a parameter of `" + function.signature().name() + "`");
        case FIELD -> function.declaration().doc().lines().anyMatch(line -> line.matches("@gate( node)?"))
            ? among(coverable(function), written, "expected `none`, or for a cluster's gate a parameter or its field")
            : Optional.of("needs `@gate` on the same function");
        case FUNCTION ->
          among(functions(function.module()), written,
              "not defined in this module or any module it uses");
      };
    }

    private static Set<String> coverable(CheckedFunction function) {
      var names = new LinkedHashSet<>(List.of("none"));
      if (function.declaration().doc().lines().anyMatch("@gate node"::equals)) {
        return names;
      }
      for (var parameter : function.signature().parameters()) {
        names.add(parameter.name());
        if (parameter.type() instanceof Type.RecordOf record) {
          record.fields().forEach(field -> names.add(parameter.name() + "." + field.name()));
        }
      }
      return names;
    }

    private static Set<String> functions(CheckedModule module) {
      var names = new LinkedHashSet<>(module.functions().keySet());
      module.uses().values().forEach(used -> names.addAll(used.functions().keySet()));
      return names;
    }

    private static Optional<String> among(Collection<String> known, String written, String otherwise) {
      return known.contains(written) ? Optional.empty() : Optional.of(Spelling.label(written, known, otherwise));
    }

    private static boolean isVersion(String written) {
      try {
        Version.parse(written);
        return true;
      } catch (IllegalArgumentException notOne) {
        return false;
      }
    }
  }
}
