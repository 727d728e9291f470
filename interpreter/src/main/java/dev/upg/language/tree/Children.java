package dev.upg.language.tree;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;

/** The parts of a node, in the order written. */
public final class Children {
  private Children() {}

  /** The node itself and all below it, outermost first. */
  public static void walk(Node node, Consumer<Node> each) {
    new Deep(each).accept(node);
  }

  /** An object of a class: of a lambda that catches something one would be made for each node, which takes longer than to visit it. */
  private record Deep(Consumer<Node> visitor) implements Consumer<Node> {
    @Override
    public void accept(Node node) {
      visitor.accept(node);
      Children.each(node, this);
    }
  }

  /** Those of this kind among the node and all below it, outermost first. */
  public static <N extends Node> List<N> all(Node node, Class<N> kind) {
    var found = new ArrayList<N>();
    walk(node, part -> {
      if (kind.isInstance(part)) {
        found.add(kind.cast(part));
      }
    });
    return found;
  }

  /** Whether the node or any part of it is like that. */
  public static boolean any(Node node, Predicate<Node> like) {
    var search = new Search(like);
    search.accept(node);
    return search.found;
  }

  private static final class Search implements Consumer<Node> {
    private final Predicate<Node> like;
    private boolean found;

    Search(Predicate<Node> like) {
      this.like = like;
    }

    @Override
    public void accept(Node node) {
      found = found || like.test(node);
      if (!found) {
        Children.each(node, this);
      }
    }
  }

  public static void each(Node node, Consumer<Node> each) {
    switch (node) {
      case SourceUnit.Playbook playbook -> {
        playbook.title().ifPresent(each);
        playbook.groups().forEach(each);
        playbook.declarations().forEach(each);
        playbook.statements().forEach(each);
      }
      case SourceUnit.Module module -> {
        module.environments().forEach(each);
        module.declarations().forEach(each);
      }
      case Declaration declaration -> declaration(declaration, each);
      case Statement statement -> statement(statement, each);
      case Expression expression -> expression(expression, each);
      case Block block -> block.statements().forEach(each);
      case Parameter parameter -> {
        each.accept(parameter.type());
        parameter.defaultValue().ifPresent(each);
      }
      case Argument argument -> each.accept(argument.value());
      case MapEntry entry -> {
        each.accept(entry.key());
        each.accept(entry.value());
      }
      case Foreach.Batch batch -> batch.sizes().forEach(each);
      case TemplatePart.Hole hole -> each.accept(hole.expression());
      case TypeName.Named named -> named.arguments().forEach(each);
      case TypeName.OptionalOf optional -> each.accept(optional.item());
      case TypeName.NodeWith with -> with.variables().forEach(each);
      case TypeName.FunctionOf function -> {
        function.parameters().forEach(each);
        each.accept(function.result());
      }
      case TypeName.Literals ignored -> {
      }
      case TemplatePart.Text ignored -> {
      }
      case Name ignored -> {
      }
    }
  }

  private static void declaration(Declaration declaration, Consumer<Node> each) {
    switch (declaration) {
      case Declaration.Param param -> {
        each.accept(param.type());
        param.defaultValue().ifPresent(each);
      }
      case Declaration.ParamSet set -> each.accept(set.type());
      case Declaration.Export ignored -> {
      }
      case Declaration.Alias alias -> each.accept(alias.type());
      case Declaration.RecordDeclaration record -> record.fields().forEach(each);
      case Declaration.Function function -> {
        function.parameters().forEach(each);
        function.result().ifPresent(each);
        function.body().ifPresent(each);
      }
      case Declaration.Scope scope -> {
        scope.parameters().forEach(each);
        scope.before().forEach(each);
        scope.reentry().flatMap(Declaration.Reentry::unless).ifPresent(each);
        scope.enterText().ifPresent(each);
        each.accept(scope.enter());
        scope.leaveText().ifPresent(each);
        each.accept(scope.leave());
      }
      case Declaration.Group group -> {
        optionals(each, group.alias());
        group.variables().forEach(each);
        optionals(each, group.discovery());
      }
    }
  }

  private static void statement(Statement statement, Consumer<Node> each) {
    switch (statement) {
      case Statement.Let let -> each.accept(let.value());
      case Statement.Env env -> each.accept(env.variables());
      case Statement.Evaluate evaluate -> each.accept(evaluate.expression());
      case Statement.Require require -> {
        each.accept(require.condition());
        require.message().ifPresent(each);
      }
      case Statement.Ensure ensure -> {
        each.accept(ensure.condition());
        ensure.timeout().ifPresent(each);
        each.accept(ensure.body());
      }
      case Statement.Guard guard -> {
        each.accept(guard.condition());
        guard.every().ifPresent(each);
        guard.message().ifPresent(each);
        each.accept(guard.body());
      }
      case Statement.With with -> {
        with.scopes().forEach(each);
        each.accept(with.body());
      }
      case Statement.Step step -> {
        each.accept(step.title());
        each.accept(step.body());
      }
      case Statement.Try attempt -> {
        each.accept(attempt.body());
        attempt.rescue().ifPresent(rescue -> each.accept(rescue.body()));
        attempt.always().ifPresent(each);
      }
      case Statement.If branch -> {
        each.accept(branch.condition());
        each.accept(branch.then());
        branch.otherwise().ifPresent(each);
      }
      case Statement.Fail fail -> each.accept(fail.message());
      case Statement.Confirm confirm -> each.accept(confirm.message());
      case Statement.Pause pause -> each.accept(pause.duration());
      case Statement.Say say -> each.accept(say.message());
      case Statement.Return back -> back.value().ifPresent(each);
      case Foreach loop -> {
        each.accept(loop.items());
        optionals(each, loop.where(), loop.orderBy(), loop.batch(), loop.parallel(), loop.groupBy(), loop.apartBy(),
            loop.spreadBy(), loop.stopAfter());
        each.accept(loop.body());
      }
      case WaitUntil wait -> {
        each.accept(wait.condition());
        optionals(each, wait.times(), wait.every(), wait.timeout(), wait.text());
        wait.repeating().ifPresent(repeating -> {
          repeating.every().ifPresent(each);
          each.accept(repeating.body());
        });
        wait.otherwise().ifPresent(each);
      }
    }
  }

  private static void expression(Expression expression, Consumer<Node> each) {
    switch (expression) {
      case Expression.Template template -> template.parts().forEach(each);
      case Expression.Member member -> each.accept(member.target());
      case Expression.Call call -> {
        each.accept(call.callee());
        call.arguments().forEach(each);
      }
      case Expression.Index index -> {
        each.accept(index.target());
        each.accept(index.index());
      }
      case Expression.Unary unary -> each.accept(unary.operand());
      case Expression.Binary binary -> {
        each.accept(binary.left());
        each.accept(binary.right());
      }
      case Expression.Conditional conditional -> {
        each.accept(conditional.condition());
        each.accept(conditional.then());
        each.accept(conditional.otherwise());
      }
      case Expression.ListLiteral list -> list.items().forEach(each);
      case Expression.MapLiteral map -> map.entries().forEach(each);
      case Expression.Lambda lambda -> each.accept(lambda.body());
      case Expression.RemoteCommand command -> {
        each.accept(command.node());
        optionals(each, command.user(), command.directory(), command.environment(), command.stdin(), command.timeout(),
            command.accept());
        each.accept(command.command());
      }
      case Expression.Scalar ignored -> {
      }
      case Expression.NameUse ignored -> {
      }
    }
  }

  @SafeVarargs
  private static void optionals(Consumer<Node> each, Optional<? extends Node>... nodes) {
    for (var node : nodes) {
      node.ifPresent(each);
    }
  }
}
