package dev.upg.run.event;

import dev.upg.language.diagnostic.Diagnostic;
import dev.upg.language.source.Lines;
import dev.upg.language.value.Value;
import dev.upg.run.clock.Clock;
import java.time.Instant;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Function;
import java.util.function.Predicate;

/** Reports the events of a run, with every secret hidden in all their texts. Thread-safe. */
public final class Reporter {
  private final Delivery delivery;
  private final Clock clock;
  private final Secrets secrets;
  /** The same without sudo passwords. */
  private final Secrets inputs;
  private final ObtainedSecrets obtained;
  private final AtomicLong ids;
  private final Predicate<RunEvent> isWanted;

  public Reporter(EventListener listener, Clock clock) {
    this.delivery = new Delivery(listener);
    this.clock = clock;
    this.secrets = new Secrets();
    this.inputs = new Secrets();
    this.obtained = new ObtainedSecrets(secrets);
    this.ids = new AtomicLong();
    this.isWanted = event -> true;
  }

  private Reporter(Reporter shared, Delivery delivery, Predicate<RunEvent> isWanted) {
    this.delivery = delivery;
    this.clock = shared.clock;
    this.secrets = shared.secrets;
    this.inputs = shared.inputs;
    this.obtained = shared.obtained;
    this.ids = shared.ids;
    this.isWanted = isWanted;
  }

  /** The queue in front of one listener. */
  private static final class Delivery {
    private final EventListener listener;
    private final ReentrantLock busy = new ReentrantLock();
    private CompletableFuture<Void> last = CompletableFuture.completedFuture(null);

    Delivery(EventListener listener) {
      this.listener = listener;
    }
  }

  /** The same secrets and ids, for another listener. */
  public Reporter to(EventListener listener) {
    return new Reporter(this, new Delivery(listener), isWanted);
  }

  /** For threads that probe ahead: everything else is reported by the thread that uses their answers. */
  public Reporter commandsOnly() {
    return new Reporter(this, delivery, Reporter::isOfCommand);
  }

  /** An id that joins the events of one command, wait or guard. */
  public long nextId() {
    return ids.incrementAndGet();
  }

  /** Events arrive in the order of their times, while each thread hides the secrets in its own. */
  public void report(Function<Instant, RunEvent> event) {
    if (delivery.busy.isHeldByCurrentThread()) {
      // The listener is stopping the run, so no other thread can report until it returns.
      delivery.listener.on(Redaction.of(event.apply(clock.now()), secrets));
      return;
    }
    RunEvent happened;
    CompletableFuture<Void> before;
    var delivered = new CompletableFuture<Void>();
    synchronized (delivery) {
      happened = event.apply(clock.now());
      if (!isWanted.test(happened)) {
        return;
      }
      before = delivery.last;
      delivery.last = delivered;
    }
    try {
      var redacted = Redaction.of(happened, secrets);
      before.join();
      delivery.busy.lock();
      delivery.listener.on(redacted);
    } finally {
      if (delivery.busy.isHeldByCurrentThread()) {
        delivery.busy.unlock();
      }
      delivered.complete(null);
    }
  }

  private static boolean isOfCommand(RunEvent event) {
    return event instanceof RunEvent.CommandStarted || event instanceof RunEvent.CommandOutput
        || event instanceof RunEvent.CommandEnded || event instanceof RunEvent.Said;
  }

  /**
   * From now on this is hidden wherever it would be seen, also where a remote command echoes it. Told of all parameters and
   * variables of nodes before the first statement.
   */
  public void keepSecrets(Value value) {
    secrets.keep(value);
    inputs.keep(value);
  }

  public ObtainedSecrets obtained() {
    return obtained;
  }

  /** Masks a sudo password, which may become known at any time. */
  public void keepPassword(String password) {
    secrets.keep(new Value.Secret(password));
  }

  public boolean hasSecrets() {
    return !secrets.isEmpty();
  }

  /** For a hash that must be the same on a resume, whether or not a sudo password is known by then. */
  public String hideInputs(String text) {
    return inputs.hide(text);
  }

  public Diagnostic hideSecrets(Diagnostic diagnostic) {
    return Redaction.of(diagnostic, secrets);
  }

  /** The same value, with secrets masked in its strings. */
  public Value hideSecrets(Value value) {
    return Redaction.of(value, secrets);
  }

  /** For texts that don't become events. */
  public String hideSecrets(String text) {
    return secrets.hide(text);
  }

  /** One line of at most so many characters. It masks first, because a part of a secret isn't recognized. */
  public String excerpt(String text, int longest) {
    var line = Lines.squeezed(secrets.hide(text));
    return line.length() > longest ? line.substring(0, longest - 1) + "…" : line;
  }

  /** Where to cut a text whose end hasn't arrived, so that no secret is split. */
  public int safeCut(String text) {
    return secrets.safeCut(text);
  }
}
