package dev.upg.cli.running;

import dev.upg.cli.options.RunOptions;
import dev.upg.cli.options.RunOptions.Format;
import dev.upg.cli.terminal.Environment;
import dev.upg.cli.terminal.FailurePrompt;
import dev.upg.cli.terminal.Keyboard;
import dev.upg.cli.terminal.NodeShell;
import dev.upg.cli.terminal.PassphrasePrompt;
import dev.upg.cli.terminal.Question;
import dev.upg.cli.terminal.RunKeys;
import dev.upg.cli.terminal.Signals;
import dev.upg.cli.terminal.StopSignals;
import dev.upg.cli.terminal.Terminal;
import dev.upg.cli.terminal.Ticker;
import dev.upg.cli.terminal.TypedLine;
import dev.upg.language.diagnostic.Cells;
import dev.upg.language.diagnostic.Diagnostic;
import dev.upg.language.diagnostic.Renderer;
import dev.upg.language.library.LibrarySource;
import dev.upg.language.source.FileErrors;
import dev.upg.run.bind.Bound;
import dev.upg.run.clock.Clock;
import dev.upg.run.event.EventListener;
import dev.upg.run.event.JsonEvents;
import dev.upg.run.event.RunEvent;
import dev.upg.run.event.Serving;
import dev.upg.run.execute.Confirmation;
import dev.upg.run.execute.FailurePolicy;
import dev.upg.run.execute.Run;
import dev.upg.show.view.CauseText;
import dev.upg.show.view.RunLog;
import dev.upg.show.view.StatusBlock;
import dev.upg.show.view.TextView;
import java.nio.file.Path;
import java.time.ZoneId;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;

/** How a run shows itself: as text or as JSON. Both write the same log. */
abstract sealed class RunDisplay {
  final Environment environment;
  final RunOptions options;
  final Clock clock;

  private RunDisplay(Environment environment, RunOptions options, Clock clock) {
    this.environment = environment;
    this.options = options;
    this.clock = clock;
  }

  static RunDisplay of(Environment environment, RunOptions options, Clock clock) {
    return of(environment, options, clock, new ConcurrentLinkedQueue<>());
  }

  /** @param deferred carries the events of the {@link #preliminary} work to the run that follows it */
  static RunDisplay of(Environment environment, RunOptions options, Clock clock, Queue<RunEvent> deferred) {
    return options.policy().format() == Format.json
        ? new Json(environment, options, clock, deferred)
        : new Text(environment, options, clock);
  }

  /** For restoring harmful scopes ahead of a command's own work. */
  final RunDisplay preliminary() {
    return new Preliminary(this);
  }

  final boolean isPreliminary() {
    return this instanceof Preliminary;
  }

  /** What was found before the run. */
  abstract void tell(List<Diagnostic> diagnostics);

  /** What there is to know before the run begins, although it doesn't keep it from that. */
  abstract void hint(String text);

  /** Something to read while it takes a moment; no program needs it. */
  void progress(String text) {}

  /** For a text of {@link #progress}, which would show the escapes of a color. */
  final List<String> lines(Serving serving) {
    return StatusBlock.lines(serving, environment.errScreen(Environment.Colour.never), ZoneId.systemDefault());
  }

  /** The limit is upg's own, as in a rollback, and needs no warning. */
  void limitIsImplied() {}

  abstract void logIsIn(Path file);

  abstract EventListener view();

  /** Shows an event of the {@link #preliminary} work. */
  abstract void beforeRun(RunEvent event);

  void ask(String prompt) {
    environment.ask(prompt);
  }

  void answered() {
    environment.activity().inputEnded();
  }

  final Optional<TypedLine> typed() {
    return environment.person().map(person -> new TypedLine(person, this::ask, this::answered));
  }

  /** Asks while there is no run yet that Ctrl-C could stop, so it interrupts the question. */
  final boolean confirmBeforeRun(String question) throws Confirmation.CannotAsk, InterruptedException {
    try (var signals = new Signals()) {
      signals.on("INT", Thread.currentThread()::interrupt);
      return new Question(options.policy().yes(), typed()).confirm(question);
    }
  }

  /** For questions that aren't the playbook's, and that `--yes` doesn't answer. */
  Confirmation person() {
    return new Question(false, Optional.empty());
  }

  /** Decides about statements that fail; empty when nobody can. Who reads JSON is a program. */
  Optional<FailurePolicy> failurePolicy(Bound bound, Optional<Path> sshConfig, boolean practice, Runnable rollBack) {
    return Optional.empty();
  }

  boolean promptsOnFailure() {
    return false;
  }

  /** As for a question the live lines stay away: they would erase the prompt. */
  final PassphrasePrompt passphrases() {
    return new PassphrasePrompt(Environment.hiddenLines(), this::ask, this::answered);
  }

  /** Executes the run. A terminal has live lines and keys meanwhile. */
  RunEvent.Outcome execute(Run run, StopSignals signals) {
    return run.execute();
  }

  /** After the last event. */
  void finish(RunLog log) {
    log.failure().ifPresent(e -> environment.refuse("The log is incomplete: " + FileErrors.reason(e)));
  }

  /** For people: progress on stdout, what comes before it on stderr. */
  private static final class Text extends RunDisplay {
    private final TextView view;
    private Optional<Path> log = Optional.empty();
    private Optional<Keyboard> keyboard = Optional.empty();

    private Text(Environment environment, RunOptions options, Clock clock) {
      super(environment, options, clock);
      this.view = new TextView(environment.out(), environment.outScreen(options.policy().colour()),
          ZoneId.systemDefault(),
          options.policy().verbosity());
      view.limitedTo(options.limit());
      options.practice().filter(RunOptions.Practice::isSimulated)
          .ifPresent(practice -> view.alsoTimedBy(Clock.system()::now));
    }

    @Override
    void limitIsImplied() {
      view.limitedTo(List.of());
    }

    @Override
    void tell(List<Diagnostic> diagnostics) {
      var screen = environment.errScreen(options.policy().colour());
      for (var diagnostic : diagnostics) {
        var shown = options.policy().verbosity() > 0 ? diagnostic : LibrarySource.removeFrom(diagnostic);
        environment.err().println(screen.live() && diagnostic.at().isEmpty()
            ? String.join("\n", CauseText.lines(shown, screen)) + "\n"
            : new Renderer(screen.colour()).render(shown));
      }
      environment.err().flush();
    }

    @Override
    void hint(String text) {
      text.lines().map(Cells::visible).map(environment.errScreen(Environment.Colour.never)::wrapped)
          .forEach(environment.err()::println);
      environment.err().flush();
    }

    @Override
    void progress(String text) {
      hint(text);
    }

    @Override
    void logIsIn(Path file) {
      log = Optional.of(file);
    }

    @Override
    void beforeRun(RunEvent event) {
      if (Run.isOfRestoring(event)) {
        view.on(event);
      }
    }

    @Override
    EventListener view() {
      return view;
    }

    @Override
    Confirmation person() {
      return new Question(false, typed());
    }

    @Override
    Optional<FailurePolicy> failurePolicy(Bound bound, Optional<Path> sshConfig, boolean practice,
        Runnable rollBack) {
      var shell = new NodeShell(bound.addresses(), sshConfig, practice,
          environment.variable().apply("SHELL").orElse("sh"), view::note, () -> ask(""), this::answered);
      return typed().map(person -> new FailurePrompt(person, view::note, view::note, shell, rollBack));
    }

    @Override
    boolean promptsOnFailure() {
      return typed().isPresent();
    }

    @Override
    void ask(String prompt) {
      keyboard.ifPresent(Keyboard::rest);
      environment.activity().awaitInput();
      view.ask(prompt);
    }

    @Override
    void answered() {
      environment.activity().inputEnded();
      view.answered();
      keyboard.ifPresent(Keyboard::again);
    }

    @Override
    RunEvent.Outcome execute(Run run, StopSignals signals) {
      if (!environment.outIsTerminal()) {
        return run.execute();
      }
      view.watch(run::downNow);
      var ticker = new Ticker(() -> view.tick(clock.now()), environment.size()::resized);
      // Without `stty`, or a terminal that it can set, no key would come.
      if (environment.outScreen(options.policy().colour()).live() && Terminal.settings().isPresent()) {
        keyboard = environment.person().map(person -> {
          var keys = new RunKeys(view, options.policy().verbosity() > 1, run, signals, clock);
          return new Keyboard(person, keys::pressed, view::stayAway, () -> view.comeBack(clock.now()));
        });
      }
      try {
        return run.execute();
      } finally {
        keyboard.ifPresent(Keyboard::stop);
        ticker.stop();
      }
    }

    @Override
    void finish(RunLog written) {
      view.finish(log.map(Object::toString));
      super.finish(written);
    }
  }

  /** Shows only the work on the nodes, and asks only for passwords. The run that follows has the title, warnings, refusals and summary. */
  private static final class Preliminary extends RunDisplay {
    private final RunDisplay whole;

    private Preliminary(RunDisplay whole) {
      super(whole.environment.muted(), whole.options, whole.clock);
      this.whole = whole;
    }

    @Override
    void tell(List<Diagnostic> diagnostics) {}

    @Override
    void hint(String text) {}

    @Override
    void logIsIn(Path file) {}

    @Override
    EventListener view() {
      return whole::beforeRun;
    }

    @Override
    void ask(String prompt) {
      whole.ask(prompt);
    }

    @Override
    void beforeRun(RunEvent event) {
      whole.beforeRun(event);
    }

    @Override
    void answered() {
      whole.answered();
    }
  }

  /** For machines: everything on stdout, one object a line. */
  private static final class Json extends RunDisplay {
    private final JsonEvents view;
    private final Queue<RunEvent> deferred;

    private Json(Environment environment, RunOptions options, Clock clock, Queue<RunEvent> deferred) {
      super(environment, options, clock);
      this.deferred = deferred;
      this.view = new JsonEvents(environment.out());
      view.limitedTo(options.limit());
    }

    @Override
    void tell(List<Diagnostic> diagnostics) {
      diagnostics.forEach(diagnostic -> view.diagnostic(clock.now(), diagnostic));
    }

    @Override
    void hint(String text) {
      view.hint(clock.now(), text);
    }

    @Override
    void logIsIn(Path file) {
      view.logIsIn(file);
    }

    /** Only hints and diagnostics may precede {@code run-started}, so the events follow it. */
    @Override
    void beforeRun(RunEvent event) {
      if (Run.isOfRestoring(event)) {
        deferred.add(event);
      }
      if (event instanceof RunEvent.ScopeLeft left && left.succeeded()) {
        hint("Restored " + (left.text().isEmpty() ? left.scope() : left.text())
            + left.node().map(node -> " on " + node).orElse(""));
      }
    }

    @Override
    EventListener view() {
      return event -> {
        view.on(event);
        while (event instanceof RunEvent.RunStarted && !deferred.isEmpty()) {
          view.on(deferred.remove());
        }
      };
    }
  }
}
