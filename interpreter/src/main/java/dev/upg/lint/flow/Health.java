package dev.upg.lint.flow;

import dev.upg.language.meaning.Availability;
import dev.upg.language.meaning.Gate;
import dev.upg.language.tree.Expression;

/**
 * What may be down on a path.
 *
 * @param down what took something down that no gate has found healthy since; null when nothing did
 * @param nodeOnly the same, when since then only the node was asked
 * @param earlier what an earlier round of the loop left down
 * @param earlierNodeOnly what an earlier round asked only the node about
 * @param server whether the server of {@code down} has been started again
 * @param earlierServer the same of {@code earlier}
 */
public record Health(Expression down, Expression nodeOnly, Expression earlier, Expression earlierNodeOnly,
    Availability server, Availability earlierServer) {
  public static final Health WHOLE = new Health(null, null, null, null, Availability.UP, Availability.UP);

  Health disrupted(Expression by) {
    return new Health(down == null ? by : down, nodeOnly, earlier, earlierNodeOnly, server, earlierServer);
  }

  Health with(Availability state) {
    return new Health(down, nodeOnly, earlier, earlierNodeOnly, state, earlierServer);
  }

  Health passed(Gate gate) {
    return switch (gate) {
      case NONE -> this;
      case NODE -> new Health(null, either(nodeOnly, down), null, either(earlierNodeOnly, earlier), Availability.UP,
          Availability.UP);
      case CLUSTER -> WHOLE;
    };
  }

  /** After a check that says one thing about this round's node, and another about the earlier ones. */
  Health passed(Gate current, Gate previous) {
    return new Health(passed(current).down, passed(current).nodeOnly, passed(previous).earlier,
        passed(previous).earlierNodeOnly, passed(current).server, passed(previous).earlierServer);
  }

  /** As the next round of a loop finds it. */
  public Health nextRound() {
    return new Health(null, null, either(earlier, down), either(earlierNodeOnly, nodeOnly), Availability.UP,
        ServerPaths.either(earlierServer, server));
  }

  Health join(Health other) {
    return new Health(either(down, other.down), either(nodeOnly, other.nodeOnly), either(earlier, other.earlier),
        either(earlierNodeOnly, other.earlierNodeOnly), ServerPaths.either(server, other.server),
        ServerPaths.either(earlierServer, other.earlierServer));
  }

  private static Expression either(Expression one, Expression other) {
    return one == null ? other : one;
  }
}
