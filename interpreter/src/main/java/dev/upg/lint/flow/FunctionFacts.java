package dev.upg.lint.flow;

import dev.upg.language.check.CheckedFunction;
import dev.upg.language.check.CheckedModule;
import dev.upg.language.command.CommandText;
import dev.upg.language.tree.Expression;
import dev.upg.language.tree.Node;
import dev.upg.language.type.Effect;
import java.util.List;

/** What an analysis of one body needs to know about the functions it calls and the commands it runs. */
public interface FunctionFacts {
  /** What a step of this module changes: its calls of actions and its changing commands, in the order they are made. */
  List<Expression> changes(Node step, CheckedModule module);

  CommandText text(Expression.RemoteCommand command);

  Commands commands();

  /** What evaluating an expression of this module may do. */
  Effect effect(Expression expression, CheckedModule module);

  Summary summary(CheckedFunction function);
}
