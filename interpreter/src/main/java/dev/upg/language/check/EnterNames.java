package dev.upg.language.check;

import dev.upg.language.source.Span;
import dev.upg.language.tree.Children;
import dev.upg.language.tree.Declaration;
import dev.upg.language.tree.Expression;
import dev.upg.language.tree.Foreach;
import dev.upg.language.tree.Name;
import dev.upg.language.tree.Node;
import dev.upg.language.tree.Statement;

import java.util.HashSet;
import java.util.List;

/** The variables of a scope's {@code enter} that its {@code leave} uses. */
public final class EnterNames {
  private EnterNames() {}

  public static List<String> of(Declaration.Scope scope) {
    var used = new HashSet<String>();
    var declared = new HashSet<String>();
    var callees = new HashSet<Span>();
    Children.walk(scope.leave(), node -> {
      switch (node) {
        case Expression.Call call -> callees.add(call.callee() instanceof Expression.Member member
            && !member.optional() && BuiltInModules.ALL.contains(member.target().span().text())
                ? member.target().span()
                : call.callee().span());
        case Expression.NameUse use when !callees.contains(use.span()) -> used.add(use.name());
        default -> declaredBy(node).forEach(name -> declared.add(name.text()));
      }
    });
    // A name that has a meaning of its own there keeps it.
    used.removeAll(declared);
    return scope.enter().statements().stream().filter(Statement.Let.class::isInstance)
        .map(let -> ((Statement.Let) let).name().text()).filter(used::contains).toList();
  }

  private static List<Name> declaredBy(Node node) {
    return switch (node) {
      case Statement.Let let -> List.of(let.name());
      case Foreach loop -> List.of(loop.variable());
      case Statement.ScopeList list -> List.of(list.variable());
      case Expression.Lambda lambda -> lambda.parameters();
      case Statement.Try attempt -> attempt.rescue().map(Statement.Rescue::error).stream().toList();
      default -> List.of();
    };
  }
}
