package dev.upg.tests.resume;

import dev.upg.cli.files.StoredPlaybook;
import dev.upg.cli.options.AcceptedOptions;
import dev.upg.cli.options.RunOptions;
import dev.upg.cli.options.RunPolicy;
import dev.upg.cli.options.RunTarget;
import dev.upg.cli.options.StoredOptions;
import dev.upg.cli.running.Rollback;
import dev.upg.cli.terminal.Environment.Colour;
import dev.upg.inventory.Inventory;
import dev.upg.inventory.InventoryReader;
import dev.upg.language.check.CheckedProgram;
import dev.upg.language.compile.Compiler;
import dev.upg.language.diagnostic.Code;
import dev.upg.language.diagnostic.Diagnostic;
import dev.upg.language.diagnostic.Diagnostics;
import dev.upg.language.library.Library;
import dev.upg.language.source.SourceFile;
import dev.upg.run.bind.Binder;
import dev.upg.run.bind.Bound;
import dev.upg.run.builtin.Natives;
import dev.upg.run.clock.Clock;
import dev.upg.run.effect.Stoppable;
import dev.upg.run.eval.NativeFunction;
import dev.upg.run.event.ClusterStatus;
import dev.upg.run.event.RunEvent;
import dev.upg.run.execute.Confirmation;
import dev.upg.run.execute.FailurePolicy;
import dev.upg.run.execute.Operator;
import dev.upg.run.history.RunRecord;
import dev.upg.run.history.WayBack;
import dev.upg.run.journal.Entry;
import dev.upg.run.journal.RunFiles;
import dev.upg.run.journal.RunKey;
import dev.upg.run.journal.RunStore;
import dev.upg.run.session.Continuation;
import dev.upg.run.session.FrontEnd;
import dev.upg.run.session.LaterRuns;
import dev.upg.run.session.RollbackAdvice;
import dev.upg.run.session.RolledBack;
import dev.upg.run.session.RunRequest;
import dev.upg.run.session.RunSession;
import dev.upg.tests.resume.Exit.Status;
import dev.upg.transport.host.Connector;
import dev.upg.transport.host.Host;
import dev.upg.transport.host.HostAddress;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Consumer;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Runs a command line through the session that the real commands use. It serves one trial at a time. */
final class Upg {
  private static final Library LIBRARY = Library.standard();
  private static final Map<String, NativeFunction> NATIVES = Natives.all();
  private static final Path PLAYBOOK = Path.of("generated.upg");
  private static final Pattern COMMAND = Pattern.compile("kv [a-z]+ s\\d+");
  private static final int CACHED_PROGRAMS = 64;

  private final Path directory;
  private final Map<String, CheckedProgram> programs = new HashMap<>();
  private final Map<List<String>, Optional<Inventory>> inventories = new HashMap<>();

  /** @param directory for inventories and archives */
  Upg(Path directory) throws IOException {
    this.directory = directory;
    Files.writeString(directory.resolve("ops.upg"), Printer.MODULE);
    Files.writeString(directory.resolve("steps.upg"), Printer.INTERFACE);
  }

  Path archive() {
    return directory.resolve("archive");
  }

  /** The errors in a playbook; empty if it compiles. */
  Optional<String> check(String playbook) {
    if (programs.containsKey(playbook)) {
      return Optional.empty();
    }
    if (programs.size() >= CACHED_PROGRAMS) {
      programs.clear();
    }
    var compiled = new Compiler(LIBRARY).compile(new SourceFile(PLAYBOOK.toString(), playbook),
        directory.resolve(PLAYBOOK));
    compiled.program().ifPresent(program -> programs.put(playbook, program));
    return compiled.program().isPresent() ? Optional.empty() : Optional.of(compiled.diagnostics().toString());
  }

  /**
   * @param files those of the run, which a {@code run} creates
   * @param waiting runs at a prompt that nobody answers; true if a guard has failed
   */
  Exit execute(CommandLine line, Cluster cluster, String run, Map<String, ByteArrayOutputStream> files,
      Invocation invocation, Instant now, Consumer<Boolean> waiting) {
    var store = new MemoryStore(run, files, invocation);
    var front = new Terminal(invocation, cluster, waiting);
    var clock = new SuspendingClock(now, invocation);
    return process(front, store, () -> runOrContinue(line, store, front, clock));
  }

  /** Starts the rollback of a run with this playbook, or resumes it. */
  Exit rollBack(CommandLine line, String playbook, Cluster cluster, RunAndRollback store, Instant now) {
    var invocation = store.run().invocation();
    var front = new Terminal(invocation, cluster, isOfGuard -> {});
    var clock = new SuspendingClock(now, invocation);
    return process(front, store.rollback(), () -> runRollback(line, playbook, store, front, clock));
  }

  private interface Work { Status run() throws IOException; }

  private static Exit process(Terminal front, MemoryStore run, Work work) {
    Status status;
    try {
      status = work.run();
    } catch (IOException | RuntimeException e) {
      front.error(e + " " + Stream.of(e.getStackTrace()).limit(6).toList());
      status = Status.CRASHED;
    }
    boolean killed = front.invocation.isKilled();
    front.invocation.exit();
    if (killed) {
      return run.exists(RunFiles.JOURNAL) ? afterKill(run) : new Exit(Status.KILLED, true, "", List.of());
    }
    return new Exit(front.sawBug ? Status.CRASHED : status, false, String.join("; ", front.errors),
        lines(front.commands));
  }

  private Status runOrContinue(CommandLine line, MemoryStore store, Terminal front, Clock clock) throws IOException {
    if (line.verb() != CommandLine.Verb.RUN && !restoreHarmful(line, store, front, clock)) {
      return Status.STOPPED;
    }
    var continuation = line.verb() == CommandLine.Verb.RUN
        ? Optional.<Continuation>empty()
        : Optional
            .of(Continuation.of(store, line.verb() == CommandLine.Verb.ABORT, line.acceptsChanges(), line.reruns())
                .deciding(
                    line.edited().map(choice -> Entry.Edited.Choice.valueOf(choice.toUpperCase(Locale.ROOT)))
                        .orElse(Entry.Edited.Choice.DEFAULT),
                    line.givenUp().stream().collect(Collectors.toMap(node -> node, node -> "dead"))));
    var options = options(line, continuation);
    var bound = bind(line.playbook(), line, Map.copyOf(options.settings()), line.limit(), front);
    if (bound.isEmpty()) {
      return Status.REFUSED;
    }
    return session(request(bound.get(), options, continuation, store, Optional.empty()), front, clock);
  }

  /** The first step of a resume or an abort. Returns false if upg was killed or stopped in it. */
  private boolean restoreHarmful(CommandLine line, MemoryStore store, Terminal front, Clock clock) throws IOException {
    var run = Continuation.of(store, true, false, false).deciding(Entry.Edited.Choice.DEFAULT,
        line.givenUp().stream().collect(Collectors.toMap(node -> node, node -> "dead")));
    if (!run.record().diedInHarmfulScope()) {
      return true;
    }
    var options = options(line, Optional.of(run));
    var muted = new Terminal(front.invocation, front.cluster, front.waiting);
    bind(StoredPlaybook.of(run).orElseThrow().playbook().text(), line, Map.copyOf(options.settings()), line.limit(),
        muted)
        .ifPresent(bound -> session(request(bound, options, Optional.of(run.onlyHarmful()), store, Optional.empty()),
            muted, clock));
    if (muted.sawBug) {
      throw new IllegalStateException(muted.errors.toString());
    }
    if (muted.sawStop) {
      front.commands = run.record().commands();
    }
    return !muted.sawStop && !front.invocation.isKilled();
  }

  /** The steps of {@link Rollback}, without its plan and its question. */
  private Status runRollback(CommandLine line, String playbook, RunAndRollback store, Terminal front, Clock clock)
      throws IOException {
    var own = store.rollback().exists(RunFiles.JOURNAL)
        ? Optional.of(Continuation.of(store.rollback(), false, line.acceptsChanges(), line.reruns()))
        : Optional.<Continuation>empty();
    var run = Continuation.of(store.run(), true, line.acceptsChanges() || own.isPresent(), false);
    var options = options(line, Optional.of(run));
    Map<String, Object> parameters = Map.copyOf(options.settings());
    var upgrade = bind(StoredPlaybook.of(run).orElseThrow().playbook().text(), line, parameters, line.limit(), front)
        .orElseThrow();
    if (own.isEmpty() && RolledBack.isUnsettled(run.record())) {
      var status = session(request(upgrade, options, Optional.of(run.restoring()), store, Optional.empty()), front,
          clock);
      if (status == Status.REFUSED || status == Status.HELD || front.invocation.isKilled()) {
        return status;
      }
      run = run.readAgain();
    }
    var refusal = own.isPresent() ? Optional.<String>empty() : new RollbackAdvice(run.record(), store).refusal();
    if (refusal.isPresent()) {
      front.error(refusal.get());
      return Status.REFUSED;
    }
    var nodes = own.isPresent()
        ? options(line, own).limit()
        : List.copyOf(run.record().wayBack().orElseThrow().nodes().keySet());
    var later = LaterRuns.of(run.record(), store, own.map(Continuation::folder));
    var bound = bind(playbook, line, RolledBack.inherited(parameters, program(playbook)), nodes, front).orElseThrow()
        .undoing(Bound.Undone.of(nodes, nodes, later.mayBeDown()).withDown(later.unchecked())
            .withUnconfirmed(later.unconfirmed()));
    return session(
        request(bound, options.rollingBack(PLAYBOOK, Map.of(), nodes, Map.of(), options.policy()), own, store,
            Optional.of(new RolledBack(run, upgrade, directory.resolve(PLAYBOOK)))),
        front, clock);
  }

  /** What is typed, and what the run has recorded. */
  private RunOptions options(CommandLine line, Optional<Continuation> continuation) {
    var typed = new RunOptions(PLAYBOOK, List.of(Path.of("hosts.ini")), Map.of(), line.parameters(), Optional.empty(),
        line.limit(), Map.of(), Optional.empty(),
        new RunOptions.Access(Optional.empty(), Optional.empty(), List.of(), false, false), Map.of(),
        RunPolicy.looking(RunOptions.Format.text, 0, Colour.never));
    return continuation
        .map(run -> StoredOptions.options(new AcceptedOptions(run.record()).facts(directory), Map.of(), typed))
        .orElse(typed);
  }

  private CheckedProgram program(String playbook) {
    check(playbook).ifPresent(errors -> {
      throw new AssertionError("A generated playbook doesn't compile:\n" + playbook + errors);
    });
    return programs.get(playbook);
  }

  private Optional<Bound> bind(String playbook, CommandLine line, Map<String, Object> parameters, List<String> limit,
      Terminal front) {
    var diagnostics = new Diagnostics();
    var bound = Binder.bind(program(playbook), inventories.computeIfAbsent(line.inventory(), this::inventory),
        parameters, limit, diagnostics);
    if (bound.isEmpty()) {
      front.show(diagnostics.sorted());
    }
    return bound;
  }

  private RunRequest request(Bound bound, RunOptions options, Optional<Continuation> continuation, RunStore store,
      Optional<RolledBack> undone) {
    var facts = StoredOptions.facts(options, bound,
        new RunTarget(Optional.empty(), Map.of(), Optional.empty(), Optional.empty(), List::of, List::of));
    facts.put(RunKey.ROUNDS, "1");
    if (undone.isEmpty()) {
      facts.put(WayBack.PLAYBOOK, "rollback.upg");
    }
    return new RunRequest(bound, directory, PLAYBOOK, options.inventories(), facts, Optional.empty(), Optional.empty(),
        List.of(), continuation, Optional.empty(), store, undone);
  }

  private static Status session(RunRequest request, Terminal front, Clock clock) {
    var hosts = new Hosts(front.cluster, front.invocation, clock);
    var result = new RunSession(request, NATIVES, () -> hosts, file -> file, clock, front).execute();
    return switch (result) {
      case PARTLY_RESTORED -> Status.ABORTED;
      case UNACCEPTED -> Status.REFUSED;
      default -> Status.valueOf(result.name());
    };
  }

  /** What {@code upg show} says: the kill may have come after the end of the run. */
  private static Exit afterKill(RunFiles run) {
    try {
      var record = RunRecord.of(run);
      var state = record.state();
      return new Exit(
          state.canGoOn() ? Status.KILLED : state == RunRecord.State.SUCCEEDED ? Status.SUCCEEDED : Status.ABORTED,
          true, "", state.canGoOn() ? lines(record.commands()) : List.of());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static List<Exit.Line> lines(List<ClusterStatus.Command> commands) {
    return commands.stream().map(command -> new Exit.Line(command.purpose(), command.text())).toList();
  }

  private Optional<Inventory> inventory(List<String> nodes) {
    try {
      return InventoryReader.read(Files.writeString(directory.resolve("hosts.ini"), nodes.stream()
          .map(node -> node + " zone=" + Cluster.zone(node) + "\n").collect(Collectors.joining("", "[kv]\n", ""))),
          new Diagnostics());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private record Hosts(Cluster cluster, Invocation invocation, Clock clock) implements Connector {
    @Override
    public Host host(HostAddress address) {
      return new ScriptedHost(cluster, cluster.node(address.host()), invocation, clock);
    }

    @Override
    public void close() {}
  }

  /** The operator agrees to run a command again, starts a server that is in its way, and answers no other question. */
  private static final class Terminal implements FrontEnd, FrontEnd.Observer {
    private final Invocation invocation;
    private final Cluster cluster;
    private final Collection<String> errors = new ConcurrentLinkedQueue<>();
    private final Consumer<Boolean> waiting;
    private volatile List<ClusterStatus.Command> commands = List.of();
    private volatile boolean sawBug;
    private volatile boolean sawStop;

    Terminal(Invocation invocation, Cluster cluster, Consumer<Boolean> waiting) {
      this.waiting = waiting;
      this.invocation = invocation;
      this.cluster = cluster;
    }

    @Override
    public void show(List<Diagnostic> diagnostics) {
      for (var diagnostic : diagnostics) {
        boolean isBug = diagnostic.code() == Code.BUG;
        if (isBug) {
          sawBug = true;
        }
        error(isBug ? diagnostic.toString() : diagnostic.code().id() + " " + diagnostic.title());
      }
    }

    @Override
    public void hint(String text) {}

    @Override
    public void error(String text) {
      errors.add(text.replace('\n', ' '));
    }

    @Override
    public Confirmation person() {
      return question -> {
        if (!question.endsWith("edited form?")) {
          throw new Confirmation.CannotAsk("no terminal");
        }
        // An edit keeps a command's verb and key.
        var commands = COMMAND.matcher(question).results().map(MatchResult::group).toList();
        return commands.size() == 2 && commands.getFirst().equals(commands.getLast());
      };
    }

    @Override
    public boolean canConfirm() {
      return true;
    }

    @Override
    public boolean attach(Stoppable work) {
      invocation.onCtrlC(() -> work.stop("Ctrl-C"));
      return true;
    }

    @Override
    public void stop(String why) {
      error(why);
    }

    @Override
    public FrontEnd.Observer observe(RunFiles run) {
      return this;
    }

    @Override
    public Operator operator() {
      return new Operator("operator@control", question -> {
        prompt(false);
        return true;
      }, true, question -> {
        prompt(false);
        if (question.endsWith("Start its work over?")) {
          cluster.log.note(Event.Topic.YES, question.replace('\n', ' '));
          return true;
        }
        if (question.contains("Continue, although")) {
          startByHand(question.substring(question.indexOf("Continue, although")));
          return true;
        }
        if (question.contains("Override the check")) {
          // The operator inspects the node, and agrees only if upg has stopped the server.
          return cluster.nodes().stream().anyMatch(node -> node.stopped && question.contains(node.name + ": kv stop"));
        }
        if (!question.endsWith("again?")) {
          throw new Confirmation.CannotAsk("no answer");
        }
        // No generated `always` undoes anything.
        if (question.contains("`always`")) {
          return false;
        }
        cluster.log.note(Event.Topic.YES, question.replace('\n', ' '));
        return true;
      }, invocation.hasTerminal() ? Optional.<FailurePolicy>of(this::decide) : Optional.empty());
    }

    /** Starts only the servers that the question names. */
    private void startByHand(String question) {
      synchronized (cluster) {
        for (var node : cluster.nodes()) {
          if (question.contains(node.name) && !node.isUp() && !node.dead) {
            cluster.log.note(Event.Topic.CHANGE, Story.Change.Kind.STARTED_BY_HAND + " " + node.name);
            node.startByHand();
          }
        }
      }
    }

    private void prompt(boolean isOfGuard) throws InterruptedException {
      if (!invocation.isKilled() && invocation.atPrompt(Story.Disaster.Kind.NO_ANSWER)) {
        waiting.accept(isOfGuard);
        invocation.ctrlC();
        throw new InterruptedException();
      }
      if (invocation.isKilled()) {
        throw new InterruptedException();
      }
    }

    private FailurePolicy.Decision decide(FailurePolicy.Matter matter) throws InterruptedException {
      prompt(matter.failure().code() == Code.GUARD_BROKEN);
      if (!invocation.atPrompt(Story.Disaster.Kind.RETRY)) {
        return FailurePolicy.Decision.STOP;
      }
      synchronized (cluster) {
        cluster.fix();
      }
      return FailurePolicy.Decision.RETRY;
    }

    @Override
    public void on(RunEvent event) {
      if (event instanceof RunEvent.Failed failed) {
        show(List.of(failed.cause()));
      } else if (event instanceof RunEvent.StopAsked) {
        sawStop = true;
      } else if (event instanceof RunEvent.RunEnded end) {
        commands = end.status().map(ClusterStatus::commands).orElse(List.of());
      }
    }
  }
}
