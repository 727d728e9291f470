package dev.upg.run.effect;

import dev.upg.run.journal.Answer;
import dev.upg.run.journal.Place;
import dev.upg.run.journal.Step;
import dev.upg.run.state.Ledger;
import dev.upg.transport.host.HostAddress;
import dev.upg.transport.host.HostFailure;
import java.util.Optional;
import java.util.function.Consumer;

/** One try of a change, from its intent in the journal to its result. A job that never started on the node is replaced by a new one. */
final class Attempt {
  /** When a change whose result is lost runs again without a question. */
  enum Repeat {
    NEVER, ON_RESUME, ALSO_AFTER_REBOOT
  }

  private final Ledger ledger;
  private final Place key;
  private final String node;
  private final HostAddress machine;
  private final boolean hasJob;
  private final Repeat repeat;
  private final Runnable check;
  private final Consumer<Optional<String>> intend;
  private volatile Optional<String> job;
  private volatile boolean hasBegun;
  private boolean wasEndedByReboot;
  private Optional<HostFailure> unreached = Optional.empty();

  /**
   * @param check runs before each job's intent, and throws if the change must not be sent now
   * @param intend writes the intent of the change with its job down, before the change is made
   */
  Attempt(Ledger ledger, Place key, String node, HostAddress machine, boolean hasJob, Repeat repeat,
      Runnable check, Consumer<Optional<String>> intend) {
    this.ledger = ledger;
    this.key = key;
    this.node = node;
    this.machine = machine;
    this.hasJob = hasJob;
    this.repeat = repeat;
    this.check = check;
    this.intend = intend;
    this.job = begin(check);
  }

  /** Whether a resume runs it again without asking, if its result is lost. */
  boolean isRepeatable() {
    return repeat != Repeat.NEVER;
  }

  void endedByReboot() {
    wasEndedByReboot = true;
  }

  /** Whether its statement may be retried without a question: a reboot has left none of its processes. */
  boolean isRetried() {
    return wasEndedByReboot && repeat == Repeat.ALSO_AFTER_REBOOT;
  }

  private Optional<String> begin(Runnable beforeIntent) {
    var next = hasJob ? ledger.jobs().next().map(this::locate) : Optional.<String>empty();
    beforeIntent.run();
    intend.accept(next);
    next.ifPresent(id -> ledger.jobs().tried(machine, id));
    return next;
  }

  private String locate(String id) {
    try {
      return ledger.jobs().locate(node, machine, id, key.isIn(Step.Part.LEAVE) || key.isIn(Step.Part.ALWAYS));
    } catch (HostFailure e) {
      unreached = Optional.of(e).filter(HostFailure::isBeforehand);
      return id;
    } catch (InterruptedException e) {
      throw new Stopped();
    }
  }

  /** @throws HostFailure when the node couldn't be asked where its jobs are; connecting again would take as long again */
  void requireNode() throws HostFailure {
    if (unreached.isPresent()) {
      throw unreached.get();
    }
  }

  /** Empty for a run that isn't journaled. */
  Optional<String> job() {
    return job;
  }

  /** The node says that it begins, which it may do again and again. */
  void begun() {
    if (!hasBegun) {
      hasBegun = true;
      job.ifPresent(ledger.jobs()::begun);
    }
  }

  boolean hasBegun() {
    return hasBegun;
  }

  /** The job that the change is made by instead. */
  String again() {
    ledger.jobs().forgetAtEnd(machine, job.orElseThrow());
    hasBegun = false;
    job = begin(this::checkAgain);
    return job.orElseThrow();
  }

  /** The earlier job never started, so a refusal leaves nothing in doubt. */
  private void checkAgain() {
    try {
      check.run();
    } catch (Failure | Stopped refused) {
      ledger.neverTold(key);
      throw refused;
    }
  }

  /** The node has refused the job. The journal learns first that nobody will be able to ask the node for the result. */
  void withoutJob() {
    ledger.jobs().forgetAtEnd(machine, job.orElseThrow());
    hasBegun = false;
    job = Optional.empty();
    intend.accept(job);
  }

  void succeeded(Answer answer) {
    ledger.result(key, answer);
    forget();
  }

  /** It is over, and was no success. */
  void failed(String why) {
    ledger.failed(key, why);
    forget();
  }

  /** Its node never got it, so nothing of it counts. */
  void neverSent() {
    ledger.neverTold(key);
    forget();
  }

  private void forget() {
    job.ifPresent(id -> ledger.jobs().forget(machine, id));
  }
}
