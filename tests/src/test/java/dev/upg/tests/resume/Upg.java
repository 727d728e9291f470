package dev.upg.tests.resume;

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
import dev.upg.run.journal.Entry;
import dev.upg.run.journal.RunFiles;
import dev.upg.run.journal.RunKey;
import dev.upg.run.session.Continuation;
import dev.upg.run.session.FrontEnd;
import dev.upg.run.session.RunRequest;
import dev.upg.run.session.RunResult;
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
    Status status;
    try {
      status = execute(line, cluster, store, front, new SuspendingClock(now, invocation));
    } catch (IOException | RuntimeException e) {
      front.error(e + " " + Stream.of(e.getStackTrace()).limit(6).toList());
      status = Status.CRASHED;
    }
    boolean killed = invocation.isKilled();
    invocation.exit();
    return killed
        ? afterKill(store)
        : new Exit(front.sawBug ? Status.CRASHED : status, false, String.join("; ", front.errors),
            lines(front.commands));
  }

  private Status execute(CommandLine line, Cluster cluster, MemoryStore store, Terminal front, Clock clock)
      throws IOException {
    check(line.playbook()).ifPresent(errors -> {
      throw new AssertionError("A generated playbook doesn't compile:\n" + line.playbook() + errors);
    });

    var diagnostics = new Diagnostics();
    var bound = Binder.bind(programs.get(line.playbook()),
        inventories.computeIfAbsent(line.inventory(), this::inventory),
        line.parameters(), line.limit(), diagnostics);
    if (bound.isEmpty()) {
      front.show(diagnostics.sorted());
      return Status.REFUSED;
    }
    var continuation = line.verb() == CommandLine.Verb.RUN
        ? Optional.<Continuation>empty()
        : Optional
            .of(Continuation.of(store, line.verb() == CommandLine.Verb.ABORT, line.acceptsChanges(), line.reruns())
                .deciding(
                    line.edited().map(choice -> Entry.Edited.Choice.valueOf(choice.toUpperCase(Locale.ROOT)))
                        .orElse(Entry.Edited.Choice.DEFAULT),
                    line.givenUp().stream().collect(Collectors.toMap(node -> node, node -> "dead"))));
    var request = new RunRequest(bound.get(), directory, PLAYBOOK, List.of(Path.of("hosts.ini")),
        Map.of("title", "Generated", RunKey.ROUNDS, "1"), Optional.empty(), Optional.empty(), List.of(), continuation,
        Optional.empty(), store, Optional.empty());
    var hosts = new Hosts(cluster, store.invocation(), clock);
    var result = new RunSession(request, NATIVES, () -> hosts, file -> file, clock, front).execute();
    return result == RunResult.PARTLY_RESTORED ? Status.ABORTED : Status.valueOf(result.name());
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
      }, Optional.<FailurePolicy>of(this::decide).filter(any -> invocation.hasTerminal()));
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
      } else if (event instanceof RunEvent.RunEnded end) {
        commands = end.status().map(ClusterStatus::commands).orElse(List.of());
      }
    }
  }
}
