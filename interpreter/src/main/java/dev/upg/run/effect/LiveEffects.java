package dev.upg.run.effect;

import dev.upg.language.diagnostic.Code;
import dev.upg.language.diagnostic.Diagnostic;
import dev.upg.language.library.LibrarySource;
import dev.upg.language.meaning.ChangeMeaning;
import dev.upg.language.source.Span;
import dev.upg.language.tree.OnResume;
import dev.upg.language.value.Value;
import dev.upg.run.event.RunEvent;
import dev.upg.run.journal.Answer;
import dev.upg.run.journal.Entry;
import dev.upg.run.journal.Moment;
import dev.upg.run.journal.Place;
import dev.upg.run.journal.Reason;
import java.time.Duration;
import java.time.Instant;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Carries effects out: check for a stop, ask the journal, write the intent, report, send, write the result.
 *
 * @param beforeChange throws a {@link Failure} when the node must not be changed
 */
public record LiveEffects(RunServices run, BiConsumer<Value.NodeRef, Span> beforeChange,
    Function<Place, Optional<String>> target) implements Effects {
  /** For conditions, which the checker has found to change nothing. */
  public static LiveEffects readOnly(RunServices run) {
    return new LiveEffects(run, (node, at) -> {
      throw new IllegalStateException("a change of " + node.name() + " where only probes may run");
    }, key -> Optional.empty());
  }

  @Override
  public <X extends Exception> Value look(Effect<X> effect, Site site, Span at) throws X {
    run.stopping().checkpoint(site);
    var position = site.position();
    var request = effect.request(run);
    run.ledger().verdicts().probed(position, request);
    if (!position.recorded()) {
      return effect.value(ask(effect, site, at), at).orElseThrow();
    }
    var key = run.ledger().key(position);
    var recorded = run.ledger().results().probe(key, request, position.purpose());
    if (effect.isSecret()) {
      return SecretAnswers.renew(effect, recorded, run.reporter(), at, () -> {
        var secret = ask(effect, site, at);
        run.ledger().results().probed(key, request, position.purpose(), secret);
        return effect.value(secret, at).orElseThrow();
      });
    }
    var known = recorded.flatMap(answer -> effect.value(answer, at));
    if (known.isPresent()) {
      return known.get();
    }
    if (run.ledger().history().isSavedValue(key)) {
      throw oldValueUnknown(effect, at);
    }
    var answer = ask(effect, site, at);
    run.ledger().results().probed(key, request, position.purpose(), effect.toRecord(answer));
    return effect.value(answer, at).orElseThrow();
  }

  /** Like {@link #look}, without a journal. It sends no probe whose answer is in {@code known}, and adds the others. */
  public <X extends Exception> Value lookOnce(Effect<X> effect, Map<Object, Answer> known, Site site, Span at)
      throws X {
    run.stopping().checkpoint(site);
    run.ledger().verdicts().probed(site.position(), effect.request(run));
    var answer = known.get(effect.subject());
    if (answer == null) {
      answer = ask(effect, site, at);
      known.put(effect.subject(), answer);
    }
    return effect.value(answer, at).orElseThrow();
  }

  @Override
  public <X extends Exception> Value change(Effect<X> effect, Site site, Span at, OnResume onResume) throws X {
    run.stopping().checkpoint(site);
    try {
      return changeOnce(effect, site, at, onResume);
    } finally {
      site.discardAnswers();
    }
  }

  private <X extends Exception> Value changeOnce(Effect<X> effect, Site site, Span at, OnResume onResume) throws X {
    var key = run.ledger().key(site.position());
    var node = effect.node();
    var request = effect.request(run);
    var recorded = new RecordedChange(run.ledger(), key, request, at).answer();
    var known = recorded.flatMap(answer -> effect.value(answer, at));
    if (known.isPresent()) {
      return known.get();
    }
    if (recorded.isPresent() && effect.isSecret()) {
      if (!run.ledger().instructions().rerun()) {
        throw SecretAnswers.lost(recorded.get(), node.name(), at);
      }
      run.ledger().repeat(key, Reason.OPERATOR_RERUNS);
    }
    requirePresent(node, at);
    site.admit(effect, at);
    // A native request has no job on the node, and its guards were checked when its function was called.
    boolean isCommand = effect instanceof CommandEffect;
    if (isCommand) {
      site.guards().forEach(Site.Guard::ask);
    }
    Runnable check = () -> {
      // Locking the node may take time, so the last check comes after it.
      beforeChange.accept(node, at);
      site.checkLast(effect, at);
    };
    var accept = effect.accept().stream().map(String::valueOf).toList();
    var meaning = site.meaning(at, effect::programs);
    var repeat = repeat(onResume, meaning, at);
    // A job keeps its output in a file on the node. A resume would report that, and can't mask an earlier process's token.
    boolean hasJob = isCommand && !effect.isSecret() && !run.reporter().obtained().areIn(effect.parts());
    Supplier<Attempt> begin = () -> new Attempt(run.ledger(), key, node.name(), run.hosts().address(node),
        hasJob, repeat, check,
        job -> {
          if (meaning.kind() != ChangeMeaning.Kind.FINALIZES && site.finalizes()) {
            run.ledger().notes().once(new Moment.Finalizing(run.clock().now()), run.ledger());
          }
          var server = site.changedServer(target.apply(key).or(site::node).orElse(node.name()));
          writeIntent(now -> new Entry.Intent(now, key, Optional.of(node.name()), request.what(),
              at.file().name() + ":" + at.line(),
              job, accept, effect.timeout().toMillis(), onResume.name().toLowerCase(Locale.ROOT),
              site.position().within(),
              effect.title(request, run), Optional.of(request.fingerprint()),
              meaning, target.apply(key), server),
              key, node, site, at);
        });
    var first = begin.get();
    try {
      return effect.value(sendChange(effect, first, begin, site, at), at).orElseThrow();
    } catch (Failure failure) {
      site.changeFailed();
      throw run.ledger().history().keepsValues(key)
          ? failure.with(failure.bare()
              .help("It ran with the values of its first attempt. If they are out of date, run `upg resume --rerun`."))
          : failure;
    }
  }

  /** A reboot may have started the server again. Only the library is known to check for that in the statement that is retried. */
  private static Attempt.Repeat repeat(OnResume onResume, ChangeMeaning meaning, Span at) {
    if (onResume != OnResume.RERUN) {
      return Attempt.Repeat.NEVER;
    }
    return meaning.takesDown() || !LibrarySource.contains(at)
        ? Attempt.Repeat.ON_RESUME
        : Attempt.Repeat.ALSO_AFTER_REBOOT;
  }

  private void requirePresent(Value.NodeRef node, Span at) {
    var name = node.name();
    if (run.ledger().isGivenUp(name)) {
      throw Failure.ofGone(Diagnostic
          .failed(Code.HOST_UNREACHABLE, "`" + name + "` was given up", at, "this needs the node")
          .help(
              "If the cluster can do without it, remove it from the inventory and run `upg resume --accept-changes`. Otherwise, run `upg abort`."),
          name);
    }
    if (run.hosts().address(node) == null) {
      throw Failure.ofGone(Diagnostic
          .failed(Code.HOST_UNREACHABLE, "`" + name + "` is no longer in the inventory", at, "this needs the node")
          .help("Add it again, or run `upg abort`."), name);
    }
  }

  /** Of the library's commands, only a stop or a start is news when it is repeated. */
  private static boolean isWorthTelling(Entry.Intent change) {
    return !LibrarySource.contains(change.where()) || change.meaning().takesDown()
        || change.meaning().kind() == ChangeMeaning.Kind.STARTS;
  }

  /**
   * The intent is on the disk when this returns.
   *
   * @throws Failure when it can't be written; the change must not be made then, unless it restores a setting
   */
  private void writeIntent(Function<Instant, Entry.Intent> intent, Place key, Value.NodeRef node, Site site, Span at) {
    requireJournal(site, at);
    run.ledger().keep(now -> {
      var entry = intent.apply(now);
      if (run.ledger().verdicts().takeRepeat(entry.key()) && isWorthTelling(entry)) {
        run.reporter().report(then -> new RunEvent.Said(then, site.node(), "Repeating: " + entry.title()));
      }
      return entry;
    });
    try {
      // The write may have waited for a store, and another process may have taken over in the meantime.
      beforeChange.accept(node, at);
      requireJournal(site, at);
    } catch (Failure | Stopped refused) {
      run.ledger().neverTold(key);
      throw refused;
    }
  }

  private void requireJournal(Site site, Span at) {
    if (!site.shielded() && !run.ledger().isWhole()) {
      throw Failure.of(Diagnostic.failed(Code.JOURNAL, run.ledger().writeError(), at, "this change was not made")
          .help(run.ledger().writeHelp()));
    }
  }

  /** The observation or another thread may have the answer ready. A failure is an answer, too. */
  private <X extends Exception> Answer ask(Effect<X> effect, Site site, Span at) throws X {
    requirePresent(effect.node(), at);
    if (!site.observation().isOpen()) {
      // It may be there to let time pass.
      site.discardAnswers();
    }
    var question = effect.question();
    var answer = site.observation().ask(question, () -> {
      try {
        return sendProbe(effect, site, at);
      } catch (Exception e) {
        if (e instanceof RuntimeException other && !effect.failure().isInstance(e)) {
          throw other;
        }
        return e;
      }
    }, live -> site.asking().map(item -> item.ask(question, live)).orElseGet(live));
    if (effect instanceof CommandEffect && site.asking().isPresent()) {
      boolean isUnreachable = answer instanceof Failure failure && failure.isTransport();
      run.ledger().jobs().reached(run.hosts().address(effect.node()), !isUnreachable);
    }
    if (answer instanceof Answer given) {
      return given;
    }
    throw effect.failure().cast(answer);
  }

  private <X extends Exception> Answer sendProbe(Effect<X> effect, Site site, Span at) throws X {
    for (long attempts = 1;; attempts++) {
      try {
        return send(effect, Optional.empty(), site, at);
      } catch (Failure failure) {
        effect.retry().awaitNext(failure, attempts, site, run);
      }
    }
  }

  /** Each retry is a change of its own: the guards and the last check come before its intent. */
  private <X extends Exception> Answer sendChange(Effect<X> effect, Attempt first, Supplier<Attempt> next, Site site,
      Span at) throws X {
    var attempt = first;
    for (long attempts = 1;; attempts++) {
      try {
        var answer = send(effect, Optional.of(attempt), site, at);
        attempt.succeeded(effect.toRecord(answer));
        return answer;
      } catch (Failure failure) {
        effect.retry().awaitNext(failure, attempts, site, run);
      }
      site.guards().forEach(Site.Guard::ask);
      attempt = next.get();
    }
  }

  private <X extends Exception> Answer send(Effect<X> effect, Optional<Attempt> attempt, Site site, Span at) throws X {
    long id = run.reporter().nextId();
    var node = effect.node().name();
    run.reporter().obtained().beforeSending(effect.parts());
    run.reporter().report(now -> new RunEvent.CommandStarted(now, id, node, attempt.isPresent(), effect.text(),
        effect.input(), site.isDetail()));
    var start = run.clock().now();
    var code = new AtomicReference<Integer>();
    try {
      return effect.send(new Dispatch(run, id, site, at, attempt, code::set));
    } catch (InterruptedException e) {
      throw new Stopped();
    } finally {
      var exitCode = Optional.ofNullable(code.get());
      run.reporter().report(now -> new RunEvent.CommandEnded(now, id, node, exitCode, Duration.between(start, now)));
    }
  }

  /** By now the node has the scope's own value. */
  private static Failure oldValueUnknown(Effect<?> effect, Span at) {
    return Failure.of(Diagnostic
        .failed(Code.LEAVE_FAILED,
            "The original value on `" + effect.node().name() + "` is unknown: the journal doesn't have it", at,
            "can't be read again while the temporary setting is in place")
        .help("Restore it manually, then run `upg abort` in a terminal to confirm."));
  }
}
