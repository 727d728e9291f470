package dev.upg.run.execute;

import dev.upg.language.check.EnterNames;
import dev.upg.language.diagnostic.Code;
import dev.upg.language.tree.Statement;
import dev.upg.language.value.Value;
import dev.upg.run.effect.Failure;
import dev.upg.run.effect.IncompleteOutput;
import dev.upg.run.eval.Environment;
import dev.upg.run.eval.Frame;
import dev.upg.run.eval.LookingParts;
import dev.upg.run.journal.Entry;
import dev.upg.run.journal.Step;
import dev.upg.run.state.Ledger;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Carries the values of {@link EnterNames} to {@code leave}. They are part of the scope's record, and {@code none} until {@code enter} has them. */
record EnterValues(ActiveScope scope, List<String> names, Environment values, Ledger ledger) {
  EnterValues(ActiveScope scope) {
    this(scope, EnterNames.of(scope.declaration()), scope.inside().environment(), scope.inside().ledger());
  }

  /** A value that can't be decrypted must not become {@code none}. */
  void requireReadable() {
    if (entered().flatMap(Entry.ScopeEntered::saved).filter(saved -> ledger.results().value(saved).isEmpty())
        .isPresent()) {
      throw IncompleteOutput.masked(scope.at());
    }
  }

  /** Gives each name a value. The record lacks what {@code enter} got right before a kill, so that is computed from the recorded answers. */
  void recall() {
    names.stream().filter(name -> !values.has(name)).forEach(name -> values.set(name, Value.NONE));
    if (entered().isEmpty()) {
      return;
    }
    var entering = scope.inside().then(Step.Part.ENTER);
    var changes = sinceRecord(Entry.Result.class).map(Entry.Result::key).filter(entering.position()::contains).toList();
    var answered = Stream.concat(changes.stream(), sinceRecord(Entry.Look.class).map(Entry.Look::key)).toList();
    var statements = scope.declaration().enter().statements();
    int end = IntStream.range(0, statements.size())
        .filter(at -> answered.stream().anyMatch(entering.position().statement(at)::contains)).max().orElse(-1) + 1;
    while (end < statements.size() && !needsAnswer(statements.get(end))) {
      end++;
    }
    take(new Retrace(statements.subList(0, end), entering, ledger.history()).names(), !changes.isEmpty());
  }

  private boolean needsAnswer(Statement statement) {
    var module = scope.inside().module();
    return Purposes.changes(statement, module)
        || (statement instanceof Statement.Let let && LookingParts.looks(let.value(), module));
  }

  /** Runs {@code enter}, and records its values even if it fails. */
  void enter(Frame entering) {
    var block = entering.inner();
    try {
      block.run(scope.declaration().enter().statements());
    } finally {
      if (!names.isEmpty()) {
        take(block.environment(), ledger.mayHaveChanged(entering.position()));
        var entered = scope.entered(entering.context().run().clock().now());
        ledger.keep(now -> entered);
      }
    }
  }

  /** Only an {@code enter} that has changed something replaces a value. */
  private void take(Environment block, boolean hasChanged) {
    names.stream().filter(name -> block.since(name).isEmpty() && (hasChanged || values.get(name) instanceof Value.None))
        .forEach(name -> values.set(name, block.get(name)));
  }

  /** Completes a {@code leave} that failed or was interrupted, because entering again would replace its values. Returns whether there was one. */
  boolean finishLeaving() {
    if (sinceRecord(Entry.ScopeLeaving.class)
        .noneMatch(left -> left.place().equals(scope.place()) && !left.completed())) {
      return false;
    }
    scope.leave().ifPresent(failure -> {
      throw failure;
    });
    try {
      ledger.again(List.of(scope.inside().position()));
    } catch (IOException e) {
      throw Failure.of(Code.JOURNAL, "Can't read the journal: " + e.getMessage(), scope.at(), "not entered again");
    }
    names.forEach(name -> values.set(name, Value.NONE));
    return true;
  }

  private Optional<Entry.ScopeEntered> entered() {
    return names.isEmpty()
        ? Optional.empty()
        : ledger.history().scope(scope.place());
  }

  private <T extends Entry> Stream<T> sinceRecord(Class<T> kind) {
    return entered().stream()
        .flatMap(any -> ledger.now().orElseGet(ledger::history).all(Entry.class).toList().reversed().stream()
            .takeWhile(entry -> !(entry instanceof Entry.ScopeEntered record && record.place().equals(scope.place()))))
        .filter(kind::isInstance).map(kind::cast);
  }
}
