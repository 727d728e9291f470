package dev.upg.run.eval;

import dev.upg.language.check.CheckedModule;
import dev.upg.language.tree.Children;
import dev.upg.language.tree.Expression;
import dev.upg.language.tree.Node;
import dev.upg.language.type.Effect;
import dev.upg.language.value.Value;

/** Finds the parts of a program that may probe nodes. */
public final class LookingParts {
  private LookingParts() {}

  /** Whether it uses a lambda that was made elsewhere. */
  public static boolean usesLambdas(Node node, Environment names) {
    return Children.any(node, part -> part instanceof Expression.NameUse name && names.has(name.name())
        && names.get(name.name()) instanceof Value.Function);
  }

  /** Whether a condition asks the cluster, not only what is known of it. */
  public static boolean looks(Expression condition, CheckedModule module) {
    return Children.any(condition, node -> node instanceof Expression.RemoteCommand
        || node instanceof Expression.Call call && module.resolution(call).effect() != Effect.PURE);
  }
}
