package dev.upg.lint.flow;

import dev.upg.language.check.CheckedFunction;
import dev.upg.language.meaning.Term;
import dev.upg.language.tree.Children;
import dev.upg.language.tree.Expression;
import dev.upg.language.tree.Foreach;
import dev.upg.language.tree.MapEntry;
import dev.upg.language.tree.Node;
import dev.upg.language.tree.Statement;
import dev.upg.language.tree.TemplatePart;
import dev.upg.language.type.Effect;
import dev.upg.language.type.Signature;
import dev.upg.language.type.Type;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** Finds the recorded responses whose text can reach a value. Conditions and numbers carry no text, so they aren't followed. */
public final class Responses {
  private static final Set<Type> WITHOUT_TEXT = Set.of(Type.Simple.BOOL, Type.Simple.INT, Type.Simple.FLOAT,
      Type.Simple.DURATION, Type.Simple.SIZE, Type.Simple.VERSION);
  private static final Set<String> NUMERIC_FIELDS = Set.of("code", "status");

  private Responses() {}

  /** The commands and HTTP requests, except those that are declared secret. */
  public static List<Term> in(Term value) {
    var found = new ArrayList<Term>();
    var seen = new HashSet<Term.Identity>();
    var pending = new ArrayDeque<>(List.of(value));
    while (!pending.isEmpty()) {
      var term = pending.remove();
      if (!seen.add(term.identity())) {
        continue;
      }
      if (isRecorded(term)) {
        found.add(term);
      } else {
        sources(term).forEach(pending::add);
      }
    }
    return found;
  }

  private static boolean isRecorded(Term term) {
    if (term.node() instanceof Expression.RemoteCommand command) {
      return !command.isSecret();
    }
    return term.calls(function -> function.module().isLibrary() && function.signature().module().equals("http")
        && !isPure(function) && function.signature().result() != Type.Simple.SECRET && hasText(function));
  }

  private static Stream<Term> sources(Term term) {
    return switch (term.node()) {
      case Expression.NameUse use when term.declaration() instanceof Foreach loop -> Stream.of(term.at(loop.items()));
      case Expression.NameUse use -> term.definition().stream();
      case Expression.Member member when NUMERIC_FIELDS.contains(member.name().text()) -> Stream.empty();
      case Expression.Member member -> field(term, member);
      case Expression.Call call -> result(term);
      default -> parts(term.node()).map(term::at);
    };
  }

  private static Stream<? extends Node> parts(Node node) {
    return switch (node) {
      case Expression.Template template -> template.parts().stream();
      case TemplatePart.Hole hole -> Stream.of(hole.expression());
      case Expression.Conditional choice -> Stream.of(choice.then(), choice.otherwise());
      case Expression.Binary binary when binary.operator() == Expression.BinaryOperator.ADD
          || binary.operator() == Expression.BinaryOperator.OR_ELSE ->
        Stream.of(binary.left(), binary.right());
      case Expression.Index index -> Stream.of(index.target());
      case Expression.ListLiteral list -> list.items().stream();
      case Expression.MapLiteral map -> map.entries().stream().map(MapEntry::value);
      default -> Stream.empty();
    };
  }

  /** Of a record whose construction is known, only that field counts. */
  private static Stream<Term> field(Term term, Expression.Member member) {
    var target = term.at(member.target());
    return target.source().calls(function -> function.signature().kind() == Signature.Kind.RECORD)
        ? term.fieldSource().stream()
        : Stream.of(target);
  }

  private static Stream<Term> result(Term call) {
    var callee = call.callee();
    if (callee.isPresent()) {
      return Children.all(callee.get().node(), Statement.Return.class).stream().flatMap(back -> back.value().stream())
          .map(callee.get()::at);
    }
    if (!call.calls(function -> isPure(function) && hasText(function))) {
      return Stream.empty();
    }
    // Other lambdas only select or order the items.
    return call.arguments().stream().map(argument -> call.calls("map", "flat_map") ? argument.lambdaBody() : argument);
  }

  private static boolean isPure(CheckedFunction function) {
    return function.signature().kind().effect() == Effect.PURE;
  }

  private static boolean hasText(CheckedFunction function) {
    return !WITHOUT_TEXT.contains(function.signature().result());
  }
}
