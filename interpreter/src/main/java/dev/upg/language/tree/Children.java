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
    any(node, part -> {
      each.accept(part);
      return false;
    });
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

  /** An object of a class: of a lambda that catches something one would be made for each node, which takes longer than to visit it. */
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
    var parts = new Parts(each);
    switch (node) {
      case SourceUnit.Playbook playbook ->
        parts.add(playbook.title()).add(playbook.groups()).add(playbook.declarations()).add(playbook.statements());
      case SourceUnit.Module module -> parts.add(module.environments()).add(module.declarations());
      case Declaration declaration -> declaration(declaration, parts);
      case Statement statement -> statement(statement, parts);
      case Expression expression -> expression(expression, parts);
      case Block block -> parts.add(block.statements());
      case Parameter parameter -> parts.add(parameter.type()).add(parameter.defaultValue());
      case Argument argument -> parts.add(argument.value());
      case MapEntry entry -> parts.add(entry.key()).add(entry.value());
      case Foreach.Batch batch -> parts.add(batch.sizes());
      case Statement.ScopeList list -> parts.add(list.items());
      case TemplatePart.Hole hole -> parts.add(hole.expression());
      case TypeName.Named named -> parts.add(named.arguments());
      case TypeName.OptionalOf optional -> parts.add(optional.item());
      case TypeName.NodeWith with -> parts.add(with.variables());
      case TypeName.FunctionOf function -> parts.add(function.parameters()).add(function.result());
      case TypeName.Literals ignored -> {
      }
      case TemplatePart.Text ignored -> {
      }
      case Name ignored -> {
      }
    }
  }

  private static void declaration(Declaration declaration, Parts parts) {
    switch (declaration) {
      case Declaration.Param param -> parts.add(param.type()).add(param.defaultValue());
      case Declaration.ParamSet set -> parts.add(set.type());
      case Declaration.Export ignored -> {
      }
      case Declaration.Alias alias -> parts.add(alias.type());
      case Declaration.RecordDeclaration record -> parts.add(record.fields());
      case Declaration.Function function ->
        parts.add(function.parameters()).add(function.result()).add(function.body());
      case Declaration.Scope scope ->
        parts.add(scope.parameters()).add(scope.before()).add(scope.condition())
            .add(scope.reentry().flatMap(Declaration.Reentry::unless))
            .add(scope.enterText()).add(scope.enter()).add(scope.leaveText()).add(scope.leave());
      case Declaration.Group group -> parts.add(group.alias()).add(group.variables()).add(group.discovery());
    }
  }

  private static void statement(Statement statement, Parts parts) {
    switch (statement) {
      case Statement.Let let -> parts.add(let.value());
      case Statement.Env env -> parts.add(env.variables());
      case Statement.Evaluate evaluate -> parts.add(evaluate.expression());
      case Statement.Require require -> parts.add(require.condition()).add(require.message());
      case Statement.Ensure ensure -> parts.add(ensure.condition()).add(ensure.timeout()).add(ensure.body());
      case Statement.Guard guard ->
        parts.add(guard.condition()).add(guard.every()).add(guard.message()).add(guard.body());
      case Statement.With with -> {
        for (int i = 0; i < with.scopes().size(); i++) {
          parts.add(with.scopes().get(i)).add(with.list(i));
        }
        parts.add(with.body());
      }
      case Statement.Step step -> parts.add(step.title()).add(step.body());
      case Statement.Try attempt ->
        parts.add(attempt.body()).add(attempt.rescue().map(Statement.Rescue::body)).add(attempt.always());
      case Statement.If branch -> parts.add(branch.condition()).add(branch.then()).add(branch.otherwise());
      case Statement.Fail fail -> parts.add(fail.message());
      case Statement.Confirm confirm -> parts.add(confirm.message());
      case Statement.Pause pause -> parts.add(pause.duration());
      case Statement.Say say -> parts.add(say.message());
      case Statement.Return back -> parts.add(back.value());
      case Foreach loop ->
        parts.add(loop.items()).add(loop.where()).add(loop.orderBy()).add(loop.batch()).add(loop.parallel())
            .add(loop.groupBy()).add(loop.apartBy()).add(loop.spreadBy()).add(loop.stopAfter()).add(loop.body());
      case WaitUntil wait -> {
        parts.add(wait.condition()).add(wait.times()).add(wait.every()).add(wait.timeout()).add(wait.text());
        wait.repeating().ifPresent(repeating -> parts.add(repeating.every()).add(repeating.body()));
        parts.add(wait.otherwise());
      }
    }
  }

  private static void expression(Expression expression, Parts parts) {
    switch (expression) {
      case Expression.Template template -> parts.add(template.parts());
      case Expression.Member member -> parts.add(member.target());
      case Expression.Call call -> parts.add(call.callee()).add(call.arguments());
      case Expression.Index index -> parts.add(index.target()).add(index.index());
      case Expression.Unary unary -> parts.add(unary.operand());
      case Expression.Binary binary -> parts.add(binary.left()).add(binary.right());
      case Expression.Conditional choice -> parts.add(choice.condition()).add(choice.then()).add(choice.otherwise());
      case Expression.ListLiteral list -> parts.add(list.items());
      case Expression.MapLiteral map -> parts.add(map.entries());
      case Expression.Lambda lambda -> parts.add(lambda.body());
      case Expression.RemoteCommand command ->
        parts.add(command.node()).add(command.user()).add(command.directory()).add(command.environment())
            .add(command.stdin()).add(command.timeout()).add(command.accept())
            .add(command.retry().map(Expression.Retry::count)).add(command.retry().flatMap(Expression.Retry::every))
            .add(command.command());
      case Expression.Scalar ignored -> {
      }
      case Expression.NameUse ignored -> {
      }
    }
  }

  /** Passes on the nodes of a record component, whether it holds one, at most one, or a list. */
  private record Parts(Consumer<Node> each) {
    Parts add(Node node) {
      each.accept(node);
      return this;
    }

    Parts add(Optional<? extends Node> node) {
      node.ifPresent(each);
      return this;
    }

    Parts add(List<? extends Node> nodes) {
      nodes.forEach(each);
      return this;
    }
  }
}
