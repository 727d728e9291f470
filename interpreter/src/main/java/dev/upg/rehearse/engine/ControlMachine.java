package dev.upg.rehearse.engine;

import dev.upg.language.diagnostic.Code;
import dev.upg.language.diagnostic.Diagnostic;
import dev.upg.language.value.Value;
import dev.upg.rehearse.RehearsalRequest;
import dev.upg.rehearse.Violation;
import dev.upg.rehearse.inject.FaultyThisMachine;
import dev.upg.rehearse.inject.Injector;
import dev.upg.rehearse.inject.KillSwitch;
import dev.upg.rehearse.inject.SkippingClock;
import dev.upg.run.bind.Bound;
import dev.upg.run.builtin.Natives;
import dev.upg.run.clock.Clock;
import dev.upg.run.eval.NativeFunction;
import dev.upg.run.event.EventListener;
import dev.upg.run.event.Reporter;
import dev.upg.run.history.WayBack;
import dev.upg.run.journal.Entry;
import dev.upg.run.journal.RunFiles;
import dev.upg.run.journal.RunFolder;
import dev.upg.run.journal.RunKey;
import dev.upg.run.journal.Sources;
import dev.upg.run.session.Continuation;
import dev.upg.run.session.RolledBack;
import dev.upg.run.session.RunRequest;
import dev.upg.run.session.RunSession;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Where the operator of a trial types: it starts, resumes and aborts one run, through the same session as the commands do. */
final class ControlMachine implements AutoCloseable {
  private static final Map<String, NativeFunction> NATIVES = Natives.all();
  /** A password such as 123456 turns up in longer numbers by chance. */
  private static final Pattern FOUND = Pattern.compile("(?<!\\d)<hidden>(?!\\d)");

  enum Mode {
    RESUME, RERUN, ABORT,
    /** What {@code upg rollback} does first. */
    RESTORE;

    String command() {
      return switch (this) {
        case RESUME -> "`upg resume`";
        case RERUN -> "`upg resume --rerun`";
        case ABORT -> "`upg abort`";
        case RESTORE -> "`upg rollback`";
      };
    }
  }

  /** @param finished whether the journal says that the run succeeded or was aborted */
  record Exit(boolean killed, boolean finished, Optional<Diagnostic> failure) {
    String reason() {
      return failure.map(Diagnostic::title).orElse("it was stopped");
    }

    boolean isBug() {
      return failure.filter(diagnostic -> diagnostic.code() == Code.BUG).isPresent();
    }
  }

  private final Stage stage;
  private final RehearsalRequest.Playbook playbook;
  private final Bound bound;
  private final Path directory;
  private final Injector injector;
  private final SkippingClock clock;
  private Optional<RunFiles> run = Optional.empty();
  private List<Entry> entries = List.of();
  private final List<Invocation> invocations = new ArrayList<>();
  private Map<String, String> givenUp = Map.of();
  private Optional<RolledBack> undone = Optional.empty();
  private final Set<String> leaks = new TreeSet<>();

  ControlMachine(Stage stage, Stage.BoundPlaybook playbook, Injector injector, SkippingClock clock) throws IOException {
    this.stage = stage;
    this.playbook = playbook.source();
    this.bound = playbook.bound();
    this.directory = stage.control.scratch();
    this.injector = injector;
    this.clock = clock;
  }

  /** A run that died before its first entry has done nothing, and is started again. */
  boolean hasStarted() {
    return entries().stream().anyMatch(Entry.Began.class::isInstance);
  }

  List<Entry> entries() {
    return entries;
  }

  /** The run as a rollback finds it. */
  RolledBack toRollBack() throws IOException {
    return new RolledBack(Continuation.of(run.orElseThrow(), true, false, false), bound, playbook.file());
  }

  void rollsBack(RolledBack earlier) {
    undone = Optional.of(earlier);
  }

  /** Every later resume and abort gets {@code --give-up} for those of these nodes that the playbook has. */
  Set<String> giveUp(Stream<String> nodes) {
    givenUp = nodes.distinct().filter(bound.addresses()::containsKey)
        .collect(Collectors.toMap(node -> node, node -> "dead for good"));
    return new TreeSet<>(givenUp.keySet());
  }

  Exit invoke(Mode mode, EventListener listener, Consumer<String> asked, Runnable prompted)
      throws IOException, InterruptedException {
    var continuation = hasStarted()
        ? Optional.of(Continuation.of(run.orElseThrow(), mode == Mode.ABORT,
            false, mode == Mode.RERUN).deciding(Entry.Edited.Choice.DEFAULT, givenUp))
            .map(earlier -> mode == Mode.RESTORE ? earlier.restoring() : earlier)
        : Optional.<Continuation>empty();
    // The journal is deleted with the cluster, so its key needn't be slow to derive.
    var facts = new HashMap<>(Map.of("title", bound.program().title(), "playbook", playbook.file().toString(),
        "practice", "yes", RunKey.ROUNDS, "1"));
    if (!bound.hasNothingToUndo()) {
      playbook.rollback().ifPresent(back -> facts.put(WayBack.PLAYBOOK, back.file().toString()));
    }
    var request = new RunRequest(bound, directory, playbook.file(), List.of(stage.cluster.inventory()), facts,
        Optional.of(stage.cluster.description()), Optional.empty(), List.of(), continuation, Optional.empty(),
        stage.store, undone);
    var process = new KillSwitch();
    var front = new Invocation(process, clock, event -> {
      injector.trace().on(event);
      listener.on(event);
    }, asked, prompted);
    invocations.add(front);
    Runnable cancel = process::kill;
    if (stage.cancellation.register(cancel)) {
      try {
        new RunSession(request, NATIVES, () -> stage.thisMachine.beside(injector.connector(process),
            machine -> new FaultyThisMachine(machine, injector, process)),
            file -> injector.journal(stage.journals.apply(file), process, stage.store.isShared()), clock.of(process),
            front).execute();
      } catch (RuntimeException e) {
        // What a killed run does while it unwinds doesn't count.
        if (!process.isKilled()) {
          front.show(List.of(Diagnostic.error(Code.BUG,
              "This is a bug in upg: " + e + " " + Stream.of(e.getStackTrace()).limit(1).toList())));
        }
      } finally {
        stage.cancellation.unregister(cancel);
      }
    }
    if (stage.cancellation.isKilled()) {
      throw new InterruptedException();
    }
    boolean killed = process.isKilled();
    // No thread outlives a real process either.
    process.kill();
    run = front.folder().or(() -> run);
    if (run.isPresent()) {
      entries = run.get().contents().entries();
      findLeaks(run.get());
    }
    return new Exit(killed, hasStarted() && entries().getLast() instanceof Entry.Ended end
        && Set.of("succeeded", "aborted").contains(end.outcome()), front.failure());
  }

  /** Copies the run to where {@code upg show} and {@code upg report} find it. */
  Optional<Path> keep(Path in) throws IOException {
    if (run.isEmpty()) {
      return Optional.empty();
    }
    var kept = RunFolder.create(in, Clock.system().now(), ZoneId.systemDefault());
    try (var file = run.get().open(RunFiles.JOURNAL)) {
      kept.write(RunFiles.JOURNAL, file.readAllBytes());
    }
    Sources.read(run.get(), 0).write(kept, 0);
    for (var invocation : invocations) {
      invocation.writeLogs(kept);
    }
    return Optional.of(kept.path());
  }

  /** The run hides secrets in its own events. A violation may also quote what the cluster's scripts print. */
  Violation withoutSecrets(Violation violation) {
    var reporter = new Reporter(event -> {}, clock);
    inputs().forEach(reporter::keepSecrets);
    return new Violation(violation.invariant(), reporter.hideSecrets(violation.subject()),
        reporter.hideSecrets(violation.message()), violation.at());
  }

  private Stream<Value> inputs() {
    return Stream.concat(bound.parameters().values().stream(),
        bound.groups().values().stream().flatMap(List::stream).flatMap(node -> node.variables().values().stream()));
  }

  /** The files that had a secret when a process ended. */
  Set<String> leaks() {
    return leaks;
  }

  private void findLeaks(RunFiles files) throws IOException {
    // A practice password such as `admin` is also an ordinary word.
    var words = Sources.read(files, 0).texts() + " " + stage.control.nodes();
    var reporter = new Reporter(event -> {}, clock);
    inputs().filter(value -> !(value instanceof Value.Secret(var text) && words.contains(text)))
        .forEach(reporter::keepSecrets);
    BiConsumer<String, byte[]> scan = (name, bytes) -> {
      var text = new String(bytes, StandardCharsets.UTF_8).replace("<hidden>", "");
      if (FOUND.matcher(reporter.hideSecrets(text)).find()) {
        leaks.add(name);
      }
    };
    try (var file = files.open(RunFiles.JOURNAL)) {
      scan.accept("the journal", file.readAllBytes());
    }
    for (var host : stage.control.hosts()) {
      for (var name : List.of(".upg", "upg-lock")) {
        read(host.home().resolve(name).toFile(),
            bytes -> scan.accept("a file in ~/" + name + " on " + host.name(), bytes));
      }
    }
  }

  private static void read(File file, Consumer<byte[]> reader) throws IOException {
    for (var child : Objects.requireNonNullElse(file.listFiles(), new File[0])) {
      read(child, reader);
    }
    if (file.isFile()) {
      try {
        reader.accept(Files.readAllBytes(file.toPath()));
      } catch (NoSuchFileException e) {
        // A job that outlived the process has just removed it.
      }
    }
  }

  /** A rehearsal must not fill a team's store with its runs. */
  @Override
  public void close() throws IOException {
    if (!stage.store.isShared()) {
      return;
    }
    boolean interrupted = Thread.interrupted();
    try {
      for (var stored : invocations.stream().flatMap(invocation -> invocation.folder().stream()).distinct().toList()) {
        stored.delete();
      }
    } finally {
      if (interrupted) {
        Thread.currentThread().interrupt();
      }
    }
  }
}
