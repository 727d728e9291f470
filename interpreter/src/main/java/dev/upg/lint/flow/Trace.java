package dev.upg.lint.flow;

import dev.upg.language.check.CheckedFunction;
import dev.upg.language.check.CheckedModule;
import dev.upg.language.check.Mark;
import dev.upg.language.command.CommandTable.Trait;
import dev.upg.language.meaning.Availability;
import dev.upg.language.meaning.Bodies;
import dev.upg.language.meaning.LoopActions;
import dev.upg.language.meaning.Term;
import dev.upg.language.meaning.Vocabulary;
import dev.upg.language.source.Span;
import dev.upg.language.tree.Block;
import dev.upg.language.tree.Children;
import dev.upg.language.tree.Declaration;
import dev.upg.language.tree.Expression;
import dev.upg.language.tree.Foreach;
import dev.upg.language.tree.Node;
import dev.upg.language.tree.Statement;
import dev.upg.language.tree.TypeName;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.stream.Stream;

/** The statements, calls and commands of a part of a program in the order in which they end, through the user's functions. */
public final class Trace {
  private final Commands commands;
  private final CheckedModule playbook;
  private final List<Event> events = new ArrayList<>();

  /**
   * One statement, call or command.
   *
   * @param site where to report it: the outermost call that leads to it, other than one of {@link LoopActions}
   * @param around the loops, {@code if}s, scopes and {@code try}s that it is in, the innermost last
   */
  public record Event(int index, Term term, Span site, List<Term> around) {
    public Optional<Mark.Step> step() {
      return term.marks().step();
    }

    public boolean is(Mark.Step wanted) {
      return step().equals(Optional.of(wanted));
    }

    public Optional<Term> node() {
      return Commands.node(term);
    }

    public Optional<Nodes> nodes() {
      return node().flatMap(Nodes::having);
    }

    /** By the group of its node. Where that is unknown, as in a module, by the field that its loop goes through. */
    public boolean hasRole(String role) {
      return nodes().map(nodes -> nodes.are(role)).orElseGet(() -> node().stream()
          .anyMatch(node -> node.declaration() instanceof Foreach loop && Nodes.isField(node.at(loop.items()), role)));
    }

    public boolean isScope() {
      return term.calls(function -> function.declaration() instanceof Declaration.Scope);
    }

    /** The function's name, for a message. */
    public String name() {
      return term.called().map(function -> "`" + function.qualifiedName() + "`").orElse("This command");
    }

    public List<Term> inside(Class<? extends Node> kind) {
      return around.stream().filter(outer -> kind.isInstance(outer.node())).toList();
    }

    /** The conditions that hold for it. */
    public Stream<Term> conditions() {
      return inside(Statement.If.class).stream().map(branch -> branch.at(((Statement.If) branch.node()).condition()));
    }

    /** The conditions, and the filters that its node has passed. */
    public Stream<Term> picks() {
      return Stream.concat(conditions(), nodes().stream().flatMap(nodes -> nodes.filters().stream()));
    }

    /** Whether its node is picked for being down. */
    public boolean isDown() {
      return picks().anyMatch(Nodes::isDown);
    }

    /** Whether the other may be about this one's node. */
    public boolean fits(Event other) {
      return other.node().isEmpty() || isNamedIn(other.term);
    }

    /** Whether this is computed from its node. True if it has none. */
    public boolean isNamedIn(Term other) {
      return node().map(node -> node.declaration().span().text())
          .map(own -> other.parts().stream().anyMatch(part -> part.declaration().span().text().equals(own)))
          .orElse(true);
    }
  }

  public Trace(Commands commands, Term root) {
    this.commands = commands;
    this.playbook = root.module();
    if (root.node() instanceof Foreach) {
      add(root, Optional.empty(), List.of());
    } else {
      Bodies.statements(root.node()).forEach(statement -> add(root.at(statement), Optional.empty(), List.of()));
    }
  }

  /** A message checks nothing. A branch of an {@code if} is noted as its condition, negated for {@code else} and {@code ensure}. */
  private void add(Term term, Optional<Span> outer, List<Term> around) {
    var site = outer.orElse(term.node().span());
    BiConsumer<Node, Term> within = (part, context) -> add(term.at(part), outer,
        Stream.concat(around.stream(), Stream.of(context)).toList());
    switch (term.node()) {
      case Expression.Template ignored -> {
      }
      case Statement.Fail ignored -> {
      }
      case Statement.If branch -> {
        var test = branch.condition();
        var truth = term.at(test).truth();
        add(term.at(test), outer, around);
        if (truth.orElse(true)) {
          within.accept(branch.then(), term);
        }
        if (!truth.orElse(false)) {
          branch.otherwise().ifPresent(block -> within.accept(block, term.at(unless(test, block))));
        }
      }
      case Statement.Ensure ensure -> {
        add(term.at(ensure.condition()), outer, around);
        within.accept(ensure.body(), term.at(unless(ensure.condition(), ensure.body())));
      }
      case Statement.With with -> {
        with.scopes().forEach(scope -> add(term.at(scope), outer, around));
        within.accept(with.body(), term);
        with.scopes().reversed().forEach(scope -> term.at(scope).callee().ifPresent(callee -> add(
            callee.at(((Declaration.Scope) callee.node()).leave()), outer.or(() -> Optional.of(scope.span())),
            around)));
      }
      case Foreach loop -> Children.each(loop, part -> within.accept(part, term));
      case Statement.Try attempt -> Children.each(attempt, part -> within.accept(part, term));
      default -> Children.each(term.node(), part -> add(term.at(part), outer, around));
    }
    if (term.node() instanceof Statement || term.node() instanceof Expression.RemoteCommand
        || term.called().isPresent()) {
      events.add(new Event(events.size(), term, site, around));
      term.callee().ifPresent(callee -> {
        var inner = LoopActions.callOf(callee.node().span(), playbook).isPresent() ? outer : Optional.of(site);
        Bodies.statements(callee.node()).forEach(statement -> add(callee.at(statement), inner, around));
      });
    }
  }

  private static Statement.If unless(Expression test, Block block) {
    return new Statement.If(block.span(), new Expression.Unary(test.span(), Expression.UnaryOperator.NOT, test), block,
        Optional.empty());
  }

  public List<Event> events() {
    return events;
  }

  /** Each time that a loop runs. */
  public List<Event> of(Foreach loop) {
    return events.stream().filter(event -> event.term.node() instanceof Foreach one && one.span().equals(loop.span()))
        .toList();
  }

  /** The nearest first. */
  public Stream<Event> before(Event event) {
    return events.subList(0, event.index).reversed().stream();
  }

  public Stream<Event> after(Event event) {
    return events.subList(event.index + 1, events.size()).stream();
  }

  /** Whether it takes a server down. The user's unmarked functions don't count themselves, because their changes follow. */
  public boolean disrupts(Event event) {
    return event.term.isChange() && commands.unmarkedCallee(event.term).isEmpty()
        && !event.is(Mark.Step.HAND_OVER) && commands.disrupts(event.term);
  }

  /** Whether it puts a version of a server in place. */
  public boolean installs(Event event) {
    return event.is(Mark.Step.INSTALL) || (disrupts(event) && commands.has(Trait.INSTALLS, event.term));
  }

  /** Whether it is named after an earlier version. */
  public boolean goesBack(Event event) {
    return Vocabulary.EARLIER.names(event.term.node().span().text() + event.site.text());
  }

  /** Its marks of this kind that apply to its node, with those of the server that it takes down. */
  public Stream<Mark> marks(Event event, Mark.Kind kind) {
    return marked(event).flatMap(function -> function.marks().all().stream()).filter(mark -> mark.kind() == kind
        && (mark.groups().isEmpty() || mark.groups().stream().anyMatch(event::hasRole)));
  }

  /** Whether a name in those {@link #marks} stands for the function of this call. */
  public boolean refersTo(Event event, String name, Term call) {
    return call.calls(called -> marked(event).anyMatch(function -> function.refersTo(name, called)));
  }

  private Stream<CheckedFunction> marked(Event event) {
    return Stream.concat(event.term.called().filter(function -> !Commands.describesServer(function)).stream(),
        server(event).stream());
  }

  /** The function that describes the server which a stop or restart takes down. */
  public Optional<CheckedFunction> server(Event event) {
    return (event.step().isEmpty() || event.is(Mark.Step.STOP)) && disrupts(event)
        ? Commands.server(event.term).flatMap(Term::called).or(() -> serverByType(event))
        : Optional.empty();
  }

  /**
   * For a reboot, or a command that names the database, on a group that has the type of a database's nodes. If a module describes several
   * processes, the function with marks counts.
   */
  private Optional<CheckedFunction> serverByType(Event event) {
    var term = event.term;
    if (!(event.nodes().flatMap(nodes -> nodes.group().alias()).orElse(null) instanceof TypeName.Named type)) {
      return Optional.empty();
    }
    return type.module().map(name -> playbook.uses().get(name.text()))
        .filter(module -> commands.has(Trait.DELAYED, term)
            || (term.marks().has(Mark.Kind.DISRUPTS) && event.step().isEmpty() && term.callee().isEmpty()
                && term.called().orElseThrow().module() != module)
            || commands.of(term).stream().flatMap(program -> program.words().stream())
                .anyMatch(word -> word.matches(module.name() + "(d|-server)?(\\.service)?|<\\w+\\.unit>")))
        .stream().flatMap(module -> module.functions().values().stream()).filter(Commands::describesServer)
        .filter(function -> function.parameters().stream()
            .anyMatch(one -> one.type().span().text().equals(type.name().text())))
        .max(Comparator.comparing(function -> !function.marks().all().isEmpty()));
  }

  /** Whether it is this step, or may be as far as lint knows. */
  public boolean mayBe(Event event, Mark.Step step) {
    var term = event.term;
    if (event.step().isPresent() || !term.isChange()) {
      return event.is(step);
    }
    var programs = commands.of(term);
    return switch (step) {
      case STOP -> (commands.unmarkedCallee(term).isEmpty()
          && ServerPaths.of(commands.functions(), playbook).completed(term, Availability.UP).lacksStart())
          || programs.stream().anyMatch(commands::isUnknown);
      case START -> programs.isEmpty()
          ? (term.marks().has(Mark.Kind.DISRUPTS) && term.callee().isEmpty())
              || term.reaches(function -> function.marks().has(Mark.Kind.STARTS))
          : programs.stream().anyMatch(commands::mayStart);
      case DRAIN -> commands.drains(term);
      case HAND_OVER -> Vocabulary.HAND_OVER.names(Wording.of(programs));
      default -> false;
    };
  }
}
