package dev.upg.lint.flow;

import dev.upg.language.check.CheckedFunction;
import dev.upg.language.check.Mark;
import dev.upg.language.command.CommandTable;
import dev.upg.language.command.CommandTable.Trait;
import dev.upg.language.command.CommandText;
import dev.upg.language.command.FileChange;
import dev.upg.language.command.Invocation;
import dev.upg.language.meaning.Bodies;
import dev.upg.language.meaning.Changes;
import dev.upg.language.meaning.Term;
import dev.upg.language.tree.Children;
import dev.upg.language.tree.Declaration;
import dev.upg.language.tree.Expression;
import dev.upg.language.tree.Foreach;
import dev.upg.language.tree.Node;
import dev.upg.language.tree.Statement;
import dev.upg.language.tree.TemplatePart;
import dev.upg.language.type.Type;
import dev.upg.language.type.Types;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The commands that a part of a program runs, and what the table says about them. Not thread-safe. */
public final class Commands {
  private final Functions functions;
  private final CommandTable table;
  private final IdentityHashMap<Node, List<Invocation>> read = new IdentityHashMap<>();
  private final IdentityHashMap<Foreach, IdentityHashMap<Node, Boolean>> concerned = new IdentityHashMap<>();

  public Commands(Functions functions, CommandTable table) {
    this.functions = functions;
    this.table = table;
  }

  Functions functions() {
    return functions;
  }

  public CommandTable table() {
    return table;
  }

  /** The programs of a command, or what stands for an HTTP request or a {@code file.write}. Empty for anything else. */
  public List<Invocation> of(Term term) {
    return term.hasArguments() ? read(term) : read.computeIfAbsent(term.node(), any -> read(term));
  }

  private List<Invocation> read(Term term) {
    if (term.node() instanceof Expression.RemoteCommand command) {
      return in(functions.text(command).text(), command, term);
    }
    if (!term.module().isLibrary()
        && term.calls(function -> function.module().isLibrary() && function.qualifiedName().equals("file.write"))) {
      return List.of(new Invocation(List.of("tee", term.argument("path").orElseThrow().text())));
    }
    return !term.module().isLibrary() && term.calls(function -> function.module().name().equals("http"))
        && term.calls("query", "get", "ask", "reply", "send", "send_once", "tell", "tell_once")
            ? List.of(new Invocation(
                Stream.concat(Stream.of("http"), term.arguments().stream().skip(1).map(Term::text)).toList()))
            : List.of();
  }

  /** The programs of a part of a command's text. */
  public List<Invocation> in(String part, Expression.RemoteCommand command, Term term) {
    var text = functions.text(command);
    var script = fill(part, text, hole -> Optional.of(hole).filter(TemplatePart.Hole::raw)
        .map(raw -> term.at(raw).text().replaceAll("<[\\w.]*>", "'$0'")));
    return Invocation.in(script, word -> fill(word, text, hole -> Optional.of(term.at(hole).text())),
        command.stdin().map(input -> term.at(input).text()).orElse(""));
  }

  private static String fill(String part, CommandText text, Function<TemplatePart.Hole, Optional<String>> value) {
    var filled = new StringBuilder();
    part.chars().forEach(
        c -> text.hole((char) c).flatMap(value).ifPresentOrElse(filled::append, () -> filled.append((char) c)));
    return filled.toString();
  }

  public List<FileChange> files(Term term) {
    return term.node() instanceof Expression.RemoteCommand command
        ? FileChange.in(of(term), command.directory().map(path -> term.at(path).text()).orElse(""))
        : List.of();
  }

  public boolean is(Trait trait, Invocation program) {
    return table.is(trait, program);
  }

  /** Whether a program takes a server down, and doesn't leave it stopped. */
  public boolean restarts(Invocation program) {
    return is(Trait.DISRUPTS, program) && !is(Trait.STOPS, program);
  }

  /** Whether a program starts or restarts a server, or may do so as far as lint knows. */
  public boolean mayStart(Invocation program) {
    return is(Trait.STARTS, program) || restarts(program) || isUnknown(program);
  }

  public boolean has(Trait trait, Term term) {
    return of(term).stream().anyMatch(command -> table.is(trait, command));
  }

  /** The function that a call runs, unless a mark says what it does. */
  Optional<Term> unmarkedCallee(Term call) {
    return call.called().filter(function -> Changes.of(function).isEmpty() && !function.marks().has(Mark.Kind.GATE))
        .flatMap(any -> call.callee());
  }

  /** The changes in a part of a program in the order written, with the user's unmarked actions replaced by theirs. */
  public List<Term> changes(Term term) {
    var found = new ArrayList<Term>();
    collect(term, true, found);
    return found;
  }

  /** The programs of those changes, except what a scope undoes by itself. */
  public List<Invocation> outsideScopes(Term term) {
    var found = new ArrayList<Term>();
    collect(term, false, found);
    return found.stream().flatMap(change -> of(change).stream()).toList();
  }

  private void collect(Term term, boolean scopes, List<Term> found) {
    if (term.node() instanceof Statement.If branch) {
      var truth = term.at(branch.condition()).truth();
      if (truth.isPresent()) {
        (truth.get() ? Optional.of(branch.then()) : branch.otherwise())
            .ifPresent(block -> collect(term.at(block), scopes, found));
        return;
      }
    }
    int first = found.size();
    Children.each(term.node(), child -> collect(term.at(child), scopes, found));
    if (!scopes && term.node() instanceof Statement.With) {
      var undone = leaves(term).stream().flatMap(leave -> outsideScopes(leave).stream())
          .flatMap(program -> table.undoes(program).stream()).toList();
      found.subList(first, found.size()).removeIf(change -> {
        var needed = of(change).stream().flatMap(program -> table.undoOf(program).stream()).toList();
        return !needed.isEmpty() && undone.containsAll(needed);
      });
    }
    if (term.isChange()) {
      unmarkedCallee(term).filter(callee -> scopes || !(callee.node() instanceof Declaration.Scope)).ifPresentOrElse(
          callee -> Bodies.statements(callee.node()).forEach(statement -> collect(callee.at(statement), scopes, found)),
          () -> found.add(term));
    }
  }

  /** The {@code leave} blocks of the user's scopes in a {@code with}. */
  static List<Term> leaves(Term with) {
    return ((Statement.With) with.node()).scopes().stream().flatMap(call -> with.at(call).callee().stream())
        .map(scope -> scope.at(((Declaration.Scope) scope.node()).leave())).toList();
  }

  /** The changes that take a server down, whether or not it is healthy afterwards. */
  public List<Term> disruptions(Term term) {
    return changes(term).stream().filter(this::disrupts).toList();
  }

  boolean disrupts(Term change) {
    return has(Trait.DISRUPTS, change) || change.calls(function -> functions.summary(function).disruptsWithin());
  }

  /** Whether the {@code enter} of a scope takes a server out of service while it runs. */
  public boolean drains(CheckedFunction scope) {
    return scope.declaration() instanceof Declaration.Scope declared && (scope.marks().has(Mark.Kind.DRAINS)
        || changes(Term.of(declared.enter(), scope.module())).stream().anyMatch(this::drains));
  }

  public boolean drains(Term change) {
    return change.marks().has(Mark.Kind.DRAINS) || of(change).stream().anyMatch(one -> Changes.drains(one, table));
  }

  /** Whether the table or their shapes say that one command takes back the other. What sets the same again does not. */
  public boolean undoes(Invocation later, Invocation earlier) {
    var undo = table.undoOf(earlier);
    return !later.equals(earlier) && (undo.isEmpty() || !undo.equals(table.undoOf(later)))
        && (Shapes.undoes(later, earlier) || undo.filter(table.undoes(later)::contains).isPresent());
  }

  /** Whether a change commits the cluster to its new version. */
  public boolean finalizes(Term change) {
    return change.marks().has(Mark.Kind.FINALIZES) || has(Trait.FINALIZES, change);
  }

  /** Whether nothing says what a command does. A setting with a known way back is a matter for other rules. */
  public boolean isUnknown(Invocation command) {
    return Stream.of(Trait.HARMLESS, Trait.DISRUPTS, Trait.CHECKS, Trait.TEMPORARY)
        .noneMatch(trait -> table.is(trait, command))
        && table.undoes(command).isEmpty();
  }

  /** The node that a command runs on, or the first that a call is given. */
  public static Optional<Term> node(Term change) {
    return change.node() instanceof Expression.RemoteCommand command
        ? Optional.of(change.at(command.node()).value())
        : change.arguments().stream().map(Term::value)
            .filter(value -> Nodes.around(value).isPresent() || value.declaration() instanceof Foreach).findFirst()
            .or(() -> server(change).flatMap(Commands::node));
  }

  /** The call that describes the server which a call is given, as in {@code service.stop(redis.server(node))}. */
  static Optional<Term> server(Term call) {
    // The user's function may pass on the library's, or make the record itself.
    return call.arguments().stream().flatMap(given -> Stream.of(given.byDefault(), given.value()))
        .map(value -> value.declaration() instanceof Foreach loop ? value.at(loop.items()).byDefault() : value)
        .filter(value -> value.calls(Commands::describesServer))
        .min(Comparator
            .comparing(value -> value.called().orElseThrow().declaration() instanceof Declaration.RecordDeclaration));
  }

  /** Whether a function returns the library's record of a server or a host, or a list of them. */
  static boolean describesServer(CheckedFunction function) {
    var result = function.signature().result();
    return (result instanceof Type.ListOf list ? list.item() : result) instanceof Type.RecordOf record
        && record.name().matches("Service|HostState");
  }

  /** Whether a change runs on the item of a loop, or names it. */
  public boolean concerns(Term change, Foreach loop) {
    return change.hasArguments()
        ? isAbout(change, loop)
        : concerned.computeIfAbsent(loop, any -> new IdentityHashMap<>()).computeIfAbsent(change.node(),
            any -> isAbout(change, loop));
  }

  private boolean isAbout(Term change, Foreach loop) {
    boolean ofNodes = isOverNodes(loop, change);
    if (change.node() instanceof Expression.RemoteCommand command) {
      // A loop over names may well stop several services of one node. Only an orchestrator's names stand for servers.
      return change.at(command.node()).isAbout(loop)
          || ((ofNodes || has(Trait.CLUSTER_WIDE, change)) && change.isAbout(loop));
    }
    var given = change.module().resolution((Expression.Call) change.node()).arguments();
    return ofNodes && change.calls(function -> IntStream.range(0, given.size())
        .anyMatch(i -> (holdsNode(function.signature().parameters().get(i).type()) || !of(change).isEmpty())
            && given.get(i).filter(argument -> change.at(argument).isAbout(loop)).isPresent()));
  }

  private static boolean isOverNodes(Foreach loop, Term change) {
    return Stream.concat(Stream.of(change), change.arguments().stream()).flatMap(term -> term.parts().stream())
        .filter(part -> part.isItemOf(loop)).findFirst().flatMap(item -> item.module().typeOf(loop.variable().span()))
        .filter(Commands::holdsNode).isPresent();
  }

  static boolean holdsNode(Type type) {
    return Types.holds(type, Type.NodeWith.class::isInstance);
  }
}
