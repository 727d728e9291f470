package dev.upg.language.command;

import dev.upg.language.source.Resources;

import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.WeakHashMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/** What upg knows about commands: a project's patterns for lint, then those of {@code language/commands.txt}. */
public final class CommandTable {
  public static final CommandTable BUILT_IN = new CommandTable(Map.of());

  /** The sections of the table, which describes them. */
  public enum Trait {
    DISRUPTS, HARMLESS, CHECKS, PRINTS, LISTS, SHALLOW, EXITS_ZERO, CLUSTER_WIDE, ONE_SERVER, INSTALLS, DELAYED, ALL_AT_ONCE, FINALIZES, STATELESS, TEMPORARY, PERMANENT, STOPS, STARTS, DRAINS, DESTROYS, AUXILIARY, LIVENESS, ALSO_DISRUPTS, DATA, BACKS_UP, RESTORES, MIGRATES, ONCE, STAGES, PROMOTES, FENCES, HAS_PRIMARY, SURELY_ONCE, TESTS, CREATES, NO_CLOBBER, REMOVES, NEVER_STARTS, DATA_FILES, COPIES_OF_DATA, PROTECTS, NO_WAIT, BOOTSTRAPS, NO_NEWLINE;

    /** Those that a project can add patterns to. */
    public static List<Trait> configurable() {
      return Stream.concat(EnumSet.range(DISRUPTS, PERMANENT).stream(), Stream.of(DESTROYS, BACKS_UP, RESTORES))
          .toList();
    }

    private Trait question() {
      return switch (this) {
        case ALSO_DISRUPTS, HARMLESS, AUXILIARY -> DISRUPTS;
        case ONE_SERVER -> CLUSTER_WIDE;
        case SURELY_ONCE -> ONCE;
        default -> this;
      };
    }

    public String word() {
      return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
  }

  private record Row(Trait trait, boolean isException, CommandPattern pattern, Optional<CommandPattern> undo) {
    static Row of(Trait trait, boolean isException, String text, Map<String, List<String>> lists) {
      var sides = text.split("=>", 2);
      return new Row(trait, isException, new CommandPattern(sides[0], lists),
          sides.length > 1 ? Optional.of(new CommandPattern(sides[1], lists)) : Optional.empty());
    }
  }

  private final List<Row> own;
  /** This table itself, if it ignores {@code [also-disrupts]}. */
  private final CommandTable withoutAlsoDisrupts;
  private final Map<Invocation, Map<Trait, Optional<Row>>> matches = Collections.synchronizedMap(new WeakHashMap<>());

  /** If a command matches a project's patterns for both, it disrupts and isn't harmless. */
  public CommandTable(Map<Trait, List<String>> patterns) {
    own = new TreeMap<>(patterns).entrySet().stream()
        .flatMap(list -> list.getValue().stream().map(text -> Row.of(list.getKey(), false, text, Map.of()))).toList();
    withoutAlsoDisrupts = new CommandTable(own);
  }

  private CommandTable(List<Row> own) {
    this.own = own;
    withoutAlsoDisrupts = this;
  }

  /** The same table, but what only {@code [also-disrupts]} knows is unknown. */
  public CommandTable withoutAlsoDisrupts() {
    return withoutAlsoDisrupts;
  }

  /** Why a project's pattern can't work. */
  public static Optional<String> mistake(Trait trait, String pattern) {
    var sides = List.of(pattern.split("=>", -1));
    if (sides.size() != (trait == Trait.TEMPORARY ? 2 : 1) || sides.stream().anyMatch(String::isBlank)) {
      return Optional
          .of(trait == Trait.TEMPORARY ? "expected `COMMAND => UNDO`" : "expected a program and its arguments");
    }
    if (pattern.matches("(?s).*([$'\";&]| \\| ).*")) {
      return Optional.of("expected plain words; use `*` for values and spaces");
    }
    return sides.stream().map(side -> new Script(side).commands()).filter(read -> !Wrappers.unwrap(read).equals(read))
        .findFirst()
        .map(read -> "leave out `" + read.getFirst().program() + "`: lint matches the command that it runs");
  }

  public boolean is(Trait trait, Invocation command) {
    return firstMatch(trait, command).filter(row -> !row.isException()).map(Row::trait)
        .filter(found -> found == trait || (found == Trait.AUXILIARY && trait == Trait.HARMLESS)
            || (found == Trait.SURELY_ONCE && trait == Trait.ONCE)
            || (found == Trait.ALSO_DISRUPTS && trait == Trait.DISRUPTS && withoutAlsoDisrupts != this))
        .isPresent();
  }

  /** Among the sections that answer the same question. */
  private Optional<Row> firstMatch(Trait trait, Invocation command) {
    return matches.computeIfAbsent(command, any -> new ConcurrentHashMap<>()).computeIfAbsent(trait.question(),
        question -> rows().filter(row -> row.trait().question() == question && row.pattern().matches(command))
            .findFirst());
  }

  /** What must follow a temporary change, such as {@code kubectl … uncordon}. A restart ends what takes a server down. */
  public Optional<String> undoOf(Invocation command) {
    return firstMatch(Trait.TEMPORARY, command)
        .filter(row -> own.contains(row) || !(is(Trait.PERMANENT, command) || is(Trait.DISRUPTS, command)))
        .flatMap(Row::undo).map(undo -> shown(undo, command));
  }

  /** The results of {@link #undoOf} that this command is. */
  public List<String> undoes(Invocation command) {
    return rows().flatMap(row -> row.undo().stream()).filter(undo -> undo.matches(command))
        .map(undo -> shown(undo, command)).toList();
  }

  private static String shown(CommandPattern undo, Invocation command) {
    var program = undo.program().orElse(command.program());
    return ((program.contains("<") ? "" : program) + " … " + undo.example()).strip();
  }

  private Stream<Row> rows() {
    return Stream.concat(own.stream(), Shipped.ROWS.stream());
  }

  /** Read when the first command is looked up. */
  private static final class Shipped {
    static final List<Row> ROWS = read();

    private static List<Row> read() {
      var rows = new ArrayList<Row>();
      var lists = new HashMap<String, List<String>>();
      var trait = Trait.HARMLESS;
      var text = Resources.text("/language/commands.txt").replace("\r", "");
      for (var line : text.replace("\n  |", "|").split("\n", -1)) {
        int equals = line.indexOf(" = ");
        if (line.isEmpty() || line.startsWith("#")) {
          continue;
        }
        if (line.startsWith("[")) {
          trait = Trait.valueOf(line.substring(1, line.length() - 1).toUpperCase(Locale.ROOT).replace('-', '_'));
        } else if (equals > 0) {
          lists.put(line.substring(0, equals), Stream.of(line.substring(equals + " = ".length()).split("\\|"))
              .flatMap(item -> lists.getOrDefault(item, List.of(item)).stream()).toList());
        } else {
          rows.add(Row.of(trait, line.startsWith("not "), line.replaceFirst("^not ", ""), lists));
        }
      }
      return List.copyOf(rows);
    }
  }
}
