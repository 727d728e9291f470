package dev.upg.language.tree;

import dev.upg.language.source.Span;

import java.util.List;
import java.util.Optional;

/** What is done. */
public sealed interface Statement extends Node
    permits Statement.Let, Statement.Env, Statement.Evaluate, Statement.Require,
    Statement.Ensure, Statement.Guard, Statement.With, Statement.Step, Statement.Try, Statement.If, Statement.Fail,
    Statement.Confirm,
    Statement.Pause, Statement.Say, Statement.Return, Foreach, WaitUntil {
  /** {@code let x = e}. */
  record Let(Span span, Name name, Expression value) implements Statement {}

  /** {@code env { NAME: value }}. Running it does nothing: each command in its scope inherits the variables and evaluates them. */
  record Env(Span span, Expression.MapLiteral variables) implements Statement {}

  /** A call or a remote command on a line of its own. */
  record Evaluate(Span span, Expression expression) implements Statement {}

  /** {@code require C [else "why"]}. */
  record Require(Span span, Expression condition, Optional<Expression> message) implements Statement {}

  /** {@code ensure C [timeout D] { … }}. */
  record Ensure(Span span, Expression condition, Optional<Expression> timeout, Block body) implements Statement {}

  /**
   * {@code guard C every D [else "why"] { … }}.
   *
   * @param every absent only in a program with errors
   */
  record Guard(Span span, Expression condition, Optional<Expression> every, Optional<Expression> message, Block body)
      implements
        Statement {}

  /** {@code with SCOPE, SCOPE { … }}. */
  record With(Span span, List<Expression> scopes, List<ScopeList> lists, Block body) implements Statement {
    /** The list of the scope with this index, if it has one. */
    public Optional<ScopeList> list(int scope) {
      return lists.stream().filter(list -> list.scope() == scope).findFirst();
    }
  }

  /**
   * {@code foreach x in items} after a scope. Only that scope's call sees the variable.
   *
   * @param scope its index in the {@code with}
   */
  record ScopeList(Span span, int scope, Name variable, Expression items) implements Node {}

  /** {@code step "title" { … }}. */
  record Step(Span span, Expression title, Block body) implements Statement {}

  /** {@code try { … } rescue e { … } always { … }}: at least one of the two follows. */
  record Try(Span span, Block body, Optional<Rescue> rescue, Optional<Block> always) implements Statement {}

  /** The {@code rescue} of a {@code try}; the name is bound to the failure's message. */
  record Rescue(Name error, Block body) {}

  /** {@code if C { … } else { … }}; {@code else if} is an else block of one If. */
  record If(Span span, Expression condition, Block then, Optional<Block> otherwise) implements Statement {}

  record Fail(Span span, Expression message) implements Statement {}

  /** {@code confirm [name:] "question"}. */
  record Confirm(Span span, Optional<String> name, Expression message) implements Statement {
    /** What {@code --approve} calls it: its name, or else {@code FILE:LINE}. */
    public String id() {
      return name.orElseGet(() -> span.file().name().replaceAll(".*/", "") + ":" + span.line());
    }
  }

  record Pause(Span span, Expression duration) implements Statement {}

  record Say(Span span, Expression message) implements Statement {}

  record Return(Span span, Optional<Expression> value) implements Statement {}
}
