package dev.upg.language.meaning;

import dev.upg.language.check.CheckedFunction;
import dev.upg.language.check.CheckedModule;
import dev.upg.language.check.Mark;
import dev.upg.language.check.Marks;
import dev.upg.language.check.ModuleCache;
import dev.upg.language.command.Invocation;
import dev.upg.language.source.Span;
import dev.upg.language.tree.Children;
import dev.upg.language.tree.Declaration;
import dev.upg.language.tree.Expression;
import dev.upg.language.tree.Expression.BinaryOperator;
import dev.upg.language.tree.Foreach;
import dev.upg.language.tree.Name;
import dev.upg.language.tree.Node;
import dev.upg.language.tree.Parameter;
import dev.upg.language.tree.Statement;
import dev.upg.language.tree.TemplatePart;
import dev.upg.language.type.Effect;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * A part of a program, with the arguments of the calls that led to it. It sees through names and into the user's own
 * functions. The library's functions stay closed: their marks and summaries describe them.
 */
public final class Term {
  /** Calls that are nested deeper stay closed, too. */
  private static final int DEEPEST = 4;
  private static final int LONGEST_TEXT = 4096;
  private static final ModuleCache<Span, Node> DECLARATIONS = new ModuleCache<>();

  private final Node node;
  private final CheckedModule module;
  private final Map<String, Term> arguments;
  private final int depth;

  private Term(Node node, CheckedModule module, Map<String, Term> arguments, int depth) {
    this.node = node;
    this.module = module;
    this.arguments = arguments;
    this.depth = depth;
  }

  public static Term of(Node node, CheckedModule module) {
    return new Term(node, module, Map.of(), 0);
  }

  public Node node() {
    return node;
  }

  public CheckedModule module() {
    return module;
  }

  /** Equal for two terms that are the same part with the same arguments. */
  public record Identity(Span span, Class<?> kind, Map<String, Term> arguments) {}

  public Identity identity() {
    return new Identity(node.span(), node.getClass(), arguments);
  }

  public boolean hasArguments() {
    return !arguments.isEmpty();
  }

  /** Another part of the same function. */
  public Term at(Node other) {
    return new Term(other, module, arguments, depth);
  }

  public Optional<CheckedFunction> called() {
    return node instanceof Expression.Call call ? module.called(call) : Optional.empty();
  }

  /** The name of the function that this calls, or an empty text. */
  public String calledName() {
    return called().map(function -> function.signature().name()).orElse("");
  }

  public boolean calls(Predicate<CheckedFunction> isWanted) {
    return called().filter(isWanted).isPresent();
  }

  /** Whether this calls one of these built-in functions. */
  public boolean calls(String... names) {
    return calls(function -> function.declaration() instanceof Declaration.Function declared && declared.isNative()
        && List.of(names).contains(declared.name().text()));
  }

  /** Whether this reads a field whose name matches a regular expression. */
  public boolean isField(String names) {
    return node instanceof Expression.Member member && member.name().text().matches(names);
  }

  /** Whether this is a command that changes something, or a call of an action. */
  public boolean isChange() {
    return node instanceof Expression.RemoteCommand command
        ? command.changes()
        : node instanceof Expression.Call call && module.resolution(call).effect() == Effect.ACTION;
  }

  /** The arguments that a call gives, the receiver first. */
  public List<Term> arguments() {
    return node instanceof Expression.Call call
        ? module.resolution(call).arguments().stream().flatMap(Optional::stream).map(this::at).toList()
        : List.of();
  }

  /** What a call gives for this parameter. */
  public Optional<Term> argument(String name) {
    return called().map(function -> function.parameters().stream().map(one -> one.name().text()).toList().indexOf(name))
        .filter(index -> index >= 0).flatMap(index -> module.resolution((Expression.Call) node).arguments().get(index))
        .map(this::at);
  }

  /** The marks of the function that this calls. */
  public Marks marks() {
    return called().map(CheckedFunction::marks).orElse(Marks.NONE);
  }

  /** Whether such a mark of the function that this calls names the function of the other call. */
  public boolean names(Mark.Kind kind, Term other) {
    return marks().get(kind).stream().flatMap(mark -> mark.words().stream())
        .anyMatch(name -> other.calls(named -> called().orElseThrow().refersTo(name, named)));
  }

  /** The declaration of the user's function or scope that this calls. */
  public Optional<Term> callee() {
    return called().filter(function -> depth < DEEPEST && !function.module().isLibrary() && !function.isMember()
        && !(function.declaration() instanceof Declaration.RecordDeclaration)).map(function -> {
          var given = module.resolution((Expression.Call) node).arguments();
          var bound = new HashMap<String, Term>();
          for (int i = 0; i < given.size(); i++) {
            var parameter = function.parameters().get(i);
            given.get(i).map(this::at).or(() -> parameter.defaultValue().map(value -> of(value, function.module())))
                .ifPresent(value -> bound.put(parameter.name().text(), value));
          }
          return new Term(function.declaration(), function.module(), bound, depth + 1);
        });
  }

  /** What declares this name: a {@code let}, loop, lambda, parameter or group. Anything else stands for itself. */
  public Node declaration() {
    return node instanceof Expression.NameUse use
        ? DECLARATIONS.get(module, use.span(), () -> find(use, module.unit(), use))
        : node;
  }

  /** The innermost and latest declaration under {@code parent}, or else {@code outer}. */
  private static Node find(Expression.NameUse use, Node parent, Node outer) {
    var children = new ArrayList<Node>();
    Children.each(parent, children::add);
    var found = outer;
    for (var child : children) {
      boolean inside = child.span().contains(use.span());
      List<Name> names = switch (child) {
        case Statement.Let let when let.span().end() <= use.span().start() -> List.of(let.name());
        case Foreach loop when inside && !loop.items().span().contains(use.span()) -> List.of(loop.variable());
        case Statement.ScopeList list when parent instanceof Statement.With with
            && with.scopes().get(list.scope()).span().contains(use.span()) ->
          List.of(list.variable());
        case Expression.Lambda lambda when inside -> lambda.parameters();
        case Parameter parameter when !inside -> List.of(parameter.name());
        case Declaration.Param param when !inside -> List.of(param.name());
        case Declaration.Group group -> List.of(group.name());
        default -> List.of();
      };
      for (var name : names) {
        found = name.text().equals(use.name()) ? child : found;
      }
    }
    for (var child : children) {
      found = child.span().contains(use.span()) ? find(use, child, found) : found;
    }
    return found;
  }

  /** What a name stands for, by one {@code let} or argument. */
  public Optional<Term> definition() {
    return !(node instanceof Expression.NameUse use) ? Optional.empty() : switch (declaration()) {
      case Statement.Let let -> Optional.of(at(let.value()));
      case Parameter parameter ->
        Optional.ofNullable(arguments.get(use.name())).or(() -> LoopActions.argument(parameter, module));
      default -> Optional.empty();
    };
  }

  /** What this stands for in every run. */
  public Term value() {
    var value = this;
    for (var next = definition(); next.isPresent(); next = value.definition()) {
      value = next.get();
    }
    var known = value;
    return value.node instanceof Expression.Conditional choice
        ? value.at(choice.condition()).truth()
            .map(holds -> known.at(holds ? choice.then() : choice.otherwise()).value()).orElse(value)
        : value;
  }

  /** What this stands for if no parameter is set. It also looks into a function that only returns an expression. */
  public Term byDefault() {
    var value = value();
    if (value.declaration() instanceof Declaration.Param param) {
      return param.defaultValue().map(value::at).orElse(value);
    }
    return value.result().map(Term::byDefault).orElse(value);
  }

  /** For a field of a record, the argument of that name in the call that made the record. */
  public Optional<Term> fieldSource() {
    return node instanceof Expression.Member field
        ? at(field.target()).source().argument(field.name().text())
        : Optional.empty();
  }

  /** Like {@link #byDefault}, and also through the fields of records. */
  public Term source() {
    var value = byDefault();
    return value.fieldSource().map(Term::source).orElse(value);
  }

  /** What this call returns, if the user's function does nothing else. */
  Optional<Term> result() {
    return callee().flatMap(callee -> {
      var body = Bodies.statements(callee.node);
      return body.size() == 1 && body.getFirst() instanceof Statement.Return back
          ? back.value().map(callee::at)
          : Optional.empty();
    });
  }

  /** The expression of the lambda that this stands for. */
  public Term lambdaBody() {
    var value = value();
    return value.node instanceof Expression.Lambda lambda ? value.at(lambda.body()) : value;
  }

  /** Whether this calls such a function, directly or not, also through the library. */
  public boolean reaches(Predicate<CheckedFunction> isWanted) {
    return reaches(isWanted, new HashSet<CheckedFunction>()::add);
  }

  /** The same for an action or a scope. No other function can call one, so their bodies aren't read. */
  public boolean reachesAction(Predicate<CheckedFunction> isWanted) {
    var searched = new HashSet<CheckedFunction>();
    return reaches(isWanted,
        function -> function.signature().kind().effect() == Effect.ACTION && searched.add(function));
  }

  /** Each function is searched once: the number of paths through the library grows exponentially. */
  private boolean reaches(Predicate<CheckedFunction> isWanted, Predicate<CheckedFunction> isSearched) {
    return Children.any(node, part -> at(part).calls(function -> isSearched.test(function)
        && (isWanted.test(function) || of(function.declaration(), function.module()).reaches(isWanted, isSearched))));
  }

  public Optional<Boolean> truth() {
    return value().node instanceof Expression.BoolLiteral literal ? Optional.of(literal.value()) : Optional.empty();
  }

  /** The default value, if it is written out. */
  public Optional<Long> number() {
    return byDefault().node instanceof Expression.IntLiteral(var span, var number)
        ? Optional.of(number)
        : Optional.empty();
  }

  public Optional<Duration> duration() {
    return byDefault().node instanceof Expression.DurationLiteral(var span, var time)
        ? Optional.of(time)
        : Optional.empty();
  }

  /** The default value as text. The item of a loop over a literal list stands for all of it. What is unknown appears as {@code <source>}. */
  public String text() {
    var text = new StringBuilder();
    write(text, 2 * DEEPEST);
    return text.toString();
  }

  private void write(StringBuilder text, int levels) {
    var value = byDefault();
    boolean open = levels > 0 && text.length() < LONGEST_TEXT;
    switch (value.node) {
      case TemplatePart.Text piece -> text.append(piece.text());
      case TemplatePart.Hole hole -> value.at(hole.expression()).write(text, levels);
      case Expression.Template template when open ->
        template.parts().forEach(part -> value.at(part).write(text, levels - 1));
      case Expression.MapLiteral map when open -> map.entries().forEach(entry -> value.at(entry.value())
          .write(text.append(' ').append(entry.key().span().text()).append(':'), levels - 1));
      case Expression.Call ignored when open && value.calls("write", "quote") ->
        value.arguments().getFirst().write(text, levels - 1);
      case Expression.ListLiteral list when open -> {
        for (int i = 0; i < list.items().size(); i++) {
          value.at(list.items().get(i)).write(text.append(i > 0 ? Invocation.ITEMS : ""), levels - 1);
        }
      }
      case Expression.NameUse ignored when open && value.declaration() instanceof Foreach loop
          && value.at(loop.items()).byDefault().node instanceof Expression.ListLiteral list
          && !list.items().isEmpty() ->
        value.at(loop.items()).write(text, levels - 1);
      case Expression.IntLiteral number -> text.append(number.value());
      case Expression.BoolLiteral truth -> text.append(truth.value());
      case Expression.NoneLiteral ignored -> text.append("null");
      default -> text.append('<')
          .append(
              (value.node instanceof Expression.NameUse ? value : this).node.span().text().replaceAll("[^\\w.]", ""))
          .append('>');
    }
  }

  /**
   * This and all that it is computed from, through names and the user's functions.
   *
   * @param opens whether to look into a part
   */
  public List<Term> parts(Predicate<Term> opens) {
    var found = new ArrayList<>(List.of(this));
    var seen = new IdentityHashMap<Node, Set<Map<String, Term>>>();
    Consumer<Term> add = part -> {
      if (seen.computeIfAbsent(part.node, any -> new HashSet<>()).add(part.arguments)) {
        found.add(part);
      }
    };
    for (int i = 0; i < found.size(); i++) {
      var part = found.get(i);
      if (opens.test(part)) {
        part.definition().or(part::callee).ifPresentOrElse(add,
            () -> Children.each(part.node, child -> add.accept(part.at(child))));
        if (part.node instanceof Expression.NameUse && part.declaration() instanceof Foreach loop) {
          add.accept(part.at(loop.items()));
          loop.where().map(part::at).ifPresent(add);
        }
        if (part.declaration() instanceof Statement.ScopeList list) {
          add.accept(part.at(list.items()));
        }
      }
    }
    return found;
  }

  public List<Term> parts() {
    return parts(any -> true);
  }

  /** Whether this is the variable of a loop. */
  public boolean isItemOf(Foreach loop) {
    return node instanceof Expression.NameUse use && use.name().equals(loop.variable().text())
        && declaration().span().equals(loop.span());
  }

  /** Whether this is computed from the item of a loop, other than by leaving it out. */
  public boolean isAbout(Foreach loop) {
    return parts(part -> !part.comparesNodes(BinaryOperator.NOT_EQUAL, loop)).stream()
        .anyMatch(part -> part.isItemOf(loop));
  }

  /** Whether this compares the item of a loop with that of a lambda or another loop, as in {@code other.name != node.name}. */
  public boolean comparesNodes(BinaryOperator operator, Foreach loop) {
    if (!(node instanceof Expression.Binary binary) || binary.operator() != operator) {
      return false;
    }
    var sides = Stream.of(binary.left(), binary.right())
        .map(side -> at(side instanceof Expression.Member member && member.name().text().matches("name|host")
            ? member.target()
            : side).value())
        .toList();
    return sides.stream().anyMatch(side -> side.isItemOf(loop))
        && sides.stream().map(Term::declaration)
            .allMatch(side -> side instanceof Foreach || side instanceof Expression.Lambda);
  }
}
