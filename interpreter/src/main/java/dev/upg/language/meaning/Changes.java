package dev.upg.language.meaning;

import dev.upg.language.check.CheckedFunction;
import dev.upg.language.check.CheckedModule;
import dev.upg.language.check.Mark;
import dev.upg.language.command.CommandTable;
import dev.upg.language.command.CommandTable.Trait;
import dev.upg.language.command.CommandText;
import dev.upg.language.command.Invocation;
import dev.upg.language.library.LibrarySource;
import dev.upg.language.meaning.Availability.Transition;
import dev.upg.language.meaning.ChangeMeaning.Kind;
import dev.upg.language.source.Span;
import dev.upg.language.tree.Expression;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Classifies the changes of one program: by the marks of the functions around them, or else by the table of commands. Thread-safe. */
public final class Changes {
  /** If several marked functions are around a change, the first of these counts. */
  private static final List<Map.Entry<Mark.Kind, Kind>> MARKS = List.of(Map.entry(Mark.Kind.DISRUPTS, Kind.STOPS),
      Map.entry(Mark.Kind.STARTS, Kind.STARTS), Map.entry(Mark.Kind.DESTROYS, Kind.DESTROYS_DATA),
      Map.entry(Mark.Kind.FINALIZES, Kind.FINALIZES), Map.entry(Mark.Kind.DRAINS, Kind.DRAINS));

  /** By function, the members of interfaces that it stands for. One of the library, or a re-exported one, lacks their marks. */
  private final Map<CheckedFunction, List<CheckedFunction>> members;
  private final Transitions transitions;
  private final CommandTable table;

  public Changes(CheckedModule playbook) {
    this(playbook, CommandTable.BUILT_IN);
  }

  /** With a table that has a project's patterns. */
  public Changes(CheckedModule playbook, CommandTable table) {
    this.table = table;
    members = playbook.reachableModules().stream().flatMap(CheckedModule::suppliedMembers)
        .collect(
            Collectors.groupingBy(Map.Entry::getValue, Collectors.mapping(Map.Entry::getKey, Collectors.toList())));
    transitions = new Transitions(playbook, table);
  }

  public Transitions transitions() {
    return transitions;
  }

  /** Whether a change in these calls is part of finalizing, whatever else it means. */
  public boolean finalizes(List<CheckedFunction> calls) {
    return around(calls).anyMatch(function -> function.marks().has(Mark.Kind.FINALIZES));
  }

  /** What its marks say that a function does. */
  public static Optional<Kind> of(CheckedFunction function) {
    var marks = function.marks();
    return MARKS.stream().filter(mark -> marks.has(mark.getKey())).map(Map.Entry::getValue).findFirst();
  }

  /**
   * What the change at this place means.
   *
   * @param calls the functions and scopes that led to the change
   * @param programs what the change runs
   */
  public ChangeMeaning of(List<CheckedFunction> calls, Span at, Supplier<List<Invocation>> programs) {
    var around = around(calls).toList();
    boolean isInLibrary = LibrarySource.contains(at);
    var script = isInLibrary ? List.<Invocation>of() : programs.get();
    var transition = transitions.of(around, at, script);
    boolean onlyPrepares = !transition.beginsOutage() && around.stream().anyMatch(Changes::prepares);
    // A user's admin client may replace the server, as `kubectl set image` does.
    boolean onlyDrains = transition == Transition.NONE
        && (around.stream().anyMatch(Changes::drains) || (isInLibrary && isOfCluster(calls)));
    var onServer = Optional.of(new ChangeMeaning.OnServer(transition, onlyPrepares, Optional.of(onlyDrains)));
    var declared = around.stream().flatMap(function -> of(function).stream()).min(Comparator.naturalOrder());
    if (declared.equals(Optional.of(Kind.STOPS)) || isInLibrary) {
      return new ChangeMeaning(declared.orElse(Kind.HARMLESS), true, onServer);
    }
    var guess = new ChangeMeaning(of(script, table), false, onServer);
    return guess.takesDown() ? guess : new ChangeMeaning(declared.orElse(guess.kind()), false, onServer);
  }

  private static boolean prepares(CheckedFunction function) {
    return function.marks().has(Mark.Kind.PREPARES) || function.marks().step().equals(Optional.of(Mark.Step.BACKUP))
        || handsOver(function);
  }

  private static boolean drains(CheckedFunction function) {
    return function.marks().has(Mark.Kind.DRAINS) || function.marks().step().equals(Optional.of(Mark.Step.DRAIN));
  }

  /** Such a function leaves nothing to roll back, but unlike an upload it disturbs the cluster. */
  public static boolean handsOver(CheckedFunction function) {
    return function.marks().step().equals(Optional.of(Mark.Step.HAND_OVER));
  }

  /** Whether a change in these calls is one of the cluster, not of the node that it is sent to. */
  public boolean isOfCluster(List<CheckedFunction> calls) {
    return around(calls).anyMatch(function -> function.marks().has(Mark.Kind.CLUSTER));
  }

  /** The functions whose marks apply in these calls, the outermost first. */
  private Stream<CheckedFunction> around(List<CheckedFunction> calls) {
    return calls.stream()
        .flatMap(function -> Stream.concat(members.getOrDefault(function, List.of()).stream(), Stream.of(function)));
  }

  /** What the table knows from the text of a command alone. */
  static Kind of(Expression.RemoteCommand command) {
    return of(programs(command), CommandTable.BUILT_IN);
  }

  static List<Invocation> programs(Expression.RemoteCommand command) {
    return Invocation.in(new CommandText(command).filled(), word -> word, "");
  }

  /** Whether the table knows from the text of a command alone that it stops or starts a server. */
  public static boolean stopsOrStarts(Expression.RemoteCommand command) {
    var kind = of(command);
    return command.changes() && (kind == Kind.STARTS || new ChangeMeaning(kind, false).takesDown());
  }

  /** A script that starts a server after stopping one restarts it. */
  public static Kind of(List<Invocation> script, CommandTable table) {
    return script.stream().map(program -> of(program, table)).reduce((earlier, later) -> {
      boolean bringsBack = later == Kind.STARTS || later == Kind.RESTARTS || later == Kind.REBOOTS;
      if (earlier == Kind.STOPS && bringsBack) {
        return later == Kind.STARTS ? Kind.RESTARTS : later;
      }
      return earlier.compareTo(later) <= 0 ? earlier : later;
    }).orElse(Kind.UNKNOWN);
  }

  private static Kind of(Invocation program, CommandTable table) {
    if (table.is(Trait.DISRUPTS, program)) {
      return table.is(Trait.DELAYED, program)
          ? Kind.REBOOTS
          : table.is(Trait.STOPS, program) ? Kind.STOPS : Kind.RESTARTS;
    }
    return Stream.of(Map.entry(Trait.AUXILIARY, Kind.HARMLESS), Map.entry(Trait.STARTS, Kind.STARTS),
        Map.entry(Trait.DESTROYS, Kind.DESTROYS_DATA), Map.entry(Trait.FINALIZES, Kind.FINALIZES))
        .filter(row -> table.is(row.getKey(), program) && !table.is(Trait.PRINTS, program)).map(Map.Entry::getValue)
        .findFirst()
        .orElseGet(() -> drains(program, table) ? Kind.DRAINS : Kind.UNKNOWN);
  }

  /** A load balancer takes its command as one text, or in a URL, so the words are split further. */
  public static boolean drains(Invocation program, CommandTable table) {
    return table.is(Trait.DRAINS, new Invocation(List.of(program.text().split("[\\s=/]+", -1))));
  }
}
