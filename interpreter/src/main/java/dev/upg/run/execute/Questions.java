package dev.upg.run.execute;

import dev.upg.run.effect.RunServices;
import dev.upg.run.effect.Stopped;
import dev.upg.run.effect.Stopping;
import dev.upg.run.event.Reporter;
import dev.upg.run.event.RunEvent;
import dev.upg.run.execute.HarmfulScopes.Question;
import dev.upg.run.history.OpenScope;
import dev.upg.run.journal.Moment;
import dev.upg.run.journal.Moment.GivenAnswer;
import dev.upg.run.journal.Place;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.ReentrantLock;

/** What people are asked; the nodes of a batch wait for each other's answer. Who looks at the run meanwhile is told. Thread-safe. */
final class Questions {
  private static final String ASKED = "asked ";
  private static final String CONFIRMED = "confirmed ";

  private final RunServices run;
  private final Reporter reporter;
  private final Operator operator;
  private final ReentrantLock oneAtATime = new ReentrantLock();
  private final AtomicInteger prompts = new AtomicInteger();
  private final HarmfulScopes harmful = new HarmfulScopes();

  Questions(RunServices run, Operator operator) {
    this.run = run;
    this.reporter = run.reporter();
    this.operator = operator;
  }

  /** Asks a question of the playbook's own, and keeps who answered it. */
  boolean ask(Place at, String id, String question, Optional<String> node)
      throws Confirmation.CannotAsk, InterruptedException {
    boolean isApproved = operator.confirms().isApproved(id);
    note(ASKED + id);
    boolean yes = isApproved || ask(new Question(at, question), operator.confirms());
    record(question, node, yes, isApproved || operator.beforehand());
    if (yes) {
      note(CONFIRMED + id);
    }
    return yes;
  }

  /** A question that was declined or left open still needs its answer in a resume without a terminal. */
  boolean hasOperator(String id) {
    return operator.confirms().hasTerminal() || run.ledger().notes().get(ASKED + id).isPresent();
  }

  boolean isConfirmed(String id) {
    return run.ledger().notes().get(CONFIRMED + id).isPresent();
  }

  private void note(String key) {
    run.ledger().notes().put(key, "", run.ledger());
  }

  /** Asks a person to set a safeguard aside, and keeps who did. */
  boolean override(Place at, String reason, String question, Optional<String> node) {
    boolean yes = answer(at, reporter.hideSecrets(reason + "\n" + question)).orElse(false);
    if (yes) {
      record(reporter.hideSecrets(question), node, true, false);
    }
    return yes;
  }

  private void record(String question, Optional<String> node, boolean yes, boolean beforehand) {
    run.ledger().write(now -> new GivenAnswer(now, yes, operator.name(), beforehand, question));
    reporter.report(now -> new RunEvent.Answered(now, node, question, yes, operator.name(), beforehand));
  }

  /** Asks what only a person can know; empty if nobody can be asked. */
  Optional<Boolean> askPerson(Place at, String question) {
    try {
      return Optional.of(ask(new Question(at, question), operator.personConfirms()));
    } catch (Confirmation.CannotAsk e) {
      return Optional.empty();
    } catch (InterruptedException e) {
      throw new Stopped();
    }
  }

  /** The same; also empty if the run is stopped meanwhile. */
  Optional<Boolean> answer(String question) {
    return answer(Place.ROOT, question);
  }

  private Optional<Boolean> answer(Place at, String question) {
    try {
      return Optional.of(ask(new Question(at, question), operator.personConfirms()));
    } catch (Confirmation.CannotAsk | InterruptedException e) {
      return Optional.empty();
    }
  }

  private boolean ask(Question question, Confirmation who) throws Confirmation.CannotAsk, InterruptedException {
    var earlier = harmful.take(question);
    if (earlier.isPresent()) {
      return earlier.get().confirm(question.text());
    }
    if (who.prompts() && harmful.isHeld()) {
      if (run.stopping().isUndisturbed()) {
        throw new Confirmation.CannotAsk("upg doesn't wait for an answer while it restores a harmful setting");
      }
      harmful.leaveFor(false, () -> askAhead(question, who));
    }
    return askNow(question, who);
  }

  private boolean askNow(Question question, Confirmation who) throws Confirmation.CannotAsk, InterruptedException {
    return run.stopping().unlessStopped(() -> inTurn(question.text(), who));
  }

  private void askAhead(Question question, Confirmation who) {
    try {
      boolean yes = askNow(question, who);
      harmful.keep(question, same -> yes);
    } catch (Confirmation.CannotAsk e) {
      harmful.keep(question, same -> {
        throw e;
      });
    } catch (InterruptedException e) {
      throw new Stopped();
    }
  }

  /** How often this process has waited for a person. */
  int prompts() {
    return prompts.get();
  }

  HarmfulScopes harmful() {
    return harmful;
  }

  private boolean inTurn(String question, Confirmation who) throws Confirmation.CannotAsk, InterruptedException {
    oneAtATime.lockInterruptibly();
    try {
      if (!who.prompts()) {
        return who.confirm(question);
      }
      reportStillSet();
      return waiting(question, () -> who.confirm(question));
    } finally {
      oneAtATime.unlock();
    }
  }

  /** Lists the temporary settings that stay in place until the answer. */
  private void reportStillSet() {
    run.ledger().state().stillSet(OpenScope::brief).forEach(
        setting -> reporter.report(now -> new RunEvent.Drifted(now, "Still set while upg waits: " + setting)));
  }

  /** The journal says for what the run waits. */
  <T, X extends Exception> T waiting(String question, Stopping.Waiting<T, X> person) throws X, InterruptedException {
    var shown = reporter.hideSecrets(question);
    run.ledger().write(now -> new Moment.PromptOpened(now, shown));
    try {
      return person.answer();
    } finally {
      prompts.incrementAndGet();
      run.recent().discard();
      run.ledger().write(now -> new Moment.PromptClosed(now, shown));
    }
  }

  /** As {@code user@host}. */
  String operator() {
    return operator.name();
  }
}
