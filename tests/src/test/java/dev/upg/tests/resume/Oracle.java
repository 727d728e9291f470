package dev.upg.tests.resume;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.upg.tests.resume.CommandLine.Verb;
import dev.upg.tests.resume.Event.Request;
import dev.upg.tests.resume.Event.Topic;
import dev.upg.tests.resume.Exit.Status;
import dev.upg.tests.resume.Statement.Option;
import dev.upg.tests.resume.Story.Disaster;
import java.io.ByteArrayOutputStream;
import java.util.Base64;
import java.util.Collection;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Checks the invariants after each command. It sees the nodes, the operator and the exit status, and searches the stored bytes for the secret. It
 * never reads a journal entry. {@link Expectations} has the invariants that depend on the playbook's structure.
 */
final class Oracle {
  private static final List<String> SECRET_FORMS = List.of(Cluster.PASSWORD,
      Base64.getEncoder().withoutPadding().encodeToString(Cluster.PASSWORD.getBytes(UTF_8)),
      HexFormat.of().formatHex(Cluster.PASSWORD.getBytes(UTF_8)));
  private static final Set<String> SENT_BY_ABORT = Set.of("restore", "always");

  private final Scenario scenario;
  private final Cluster cluster;
  private final Log log;
  private final Map<Integer, Statement> statements;
  private int checked;
  private boolean wasKilled;
  private volatile Optional<Violation> atPrompt = Optional.empty();

  Oracle(Scenario scenario, Cluster cluster) {
    this.scenario = scenario;
    this.cluster = cluster;
    this.log = cluster.log;
    this.statements = scenario.playbook().all().collect(Collectors.toMap(Statement::id, statement -> statement));
  }

  /** @throws Violation for the first broken invariant */
  void check(CommandLine line, Exit exit, Collection<ByteArrayOutputStream> stored) {
    if (exit.status() == Status.CRASHED) {
      throw new Violation("no dead end: upg crashed", exit.errors());
    }
    if (atPrompt.isPresent()) {
      throw atPrompt.get();
    }
    wasKilled |= exit.killed();
    var requests = log.requests();
    for (var request : requests.subList(checked, requests.size())) {
      checkLimit(request);
      checkValue(request, requests);
      if (line.verb() == Verb.ABORT && !SENT_BY_ABORT.contains(request.verb())) {
        throw new Violation("abort: it made a change", request.text());
      }
    }
    checked = requests.size();
    var unfinished = new Expectations(scenario, cluster, wasKilled).check();
    if (exit.status() == Status.SUCCEEDED) {
      checkRunning();
      unfinished.ifPresent(change -> {
        throw new Violation("success: work is unfinished", change);
      });
      checkEdits(requests);
      checkReplacedMachines(requests);
    }
    if (exit.endsRun()) {
      checkRestored(exit.status() == Status.SUCCEEDED ? "success" : "abort", Set.of());
    }
    if (line.verb() == Verb.RUN) {
      checkFirstRun(exit, requests);
    } else if (line.verb() == Verb.ABORT) {
      checkAbort(exit);
    }
    checkSecrets(stored);
    checkPastIsClosed();
    if (log.notes(Topic.DISASTER).isEmpty() && cluster.longestAwaited.toSeconds() > Printer.WAIT_SECONDS) {
      throw new Violation("waits: a probe may outlast its wait", "its timeout is " + cluster.longestAwaited);
    }
  }

  /** Call it from the thread that waits for an answer. In a batch, the other items may still be on their way out of a scope. */
  void checkPrompt(boolean isOfGuard) {
    int began = log.notes(Topic.COMMAND).getLast().time();
    var last = new HashMap<String, Request>();
    log.requests().stream()
        .filter(request -> request.verb().equals("restore") || (request.verb().equals("set") && request.isApplied()))
        .forEach(request -> last.put(request.key() + " " + request.node(), request));
    for (var request : last.values()) {
      var scope = statements.get(request.statement());
      boolean mustBeLeft = scope.isHarmful() || (isOfGuard && !scope.has(Option.STAYS) && request.time() > began);
      if (request.verb().equals("set") && mustBeLeft && cluster.node(request.node()).answers()
          && scenario.playbook().all().noneMatch(Statement::isBatched)) {
        atPrompt = Optional.of(new Violation(
            scope.isHarmful()
                ? "waiting: a harmful scope is set at a prompt"
                : "waiting: a scope is set after its guard failed",
            request.text()));
      }
    }
  }

  /** If the work on a node continues on a new machine, that gets all of it. */
  private void checkReplacedMachines(List<Request> requests) {
    for (var node : cluster.nodes()) {
      var time = log.notes(Topic.CHANGE).stream().filter(note -> note.text().equals("MACHINE_REPLACED " + node.name))
          .mapToInt(Event.Note::time).max();
      for (var loop : scenario.playbook().statements()) {
        var work = requests.stream()
            .filter(request -> time.isPresent() && request.isApplied() && request.node().equals(node.name)
                && request.items().equals(List.of(node.name))
                && Set.of("stop", "start", "work").contains(request.verb())
                && loop.all().anyMatch(it -> it.id() == request.statement() && !it.has(Option.DUPLICATES)))
            .collect(Collectors.partitioningBy(request -> request.time() > time.getAsInt()));
        work.get(false).stream()
            .filter(old -> loop.kind() == Statement.Kind.NODES && !node.dead && !work.get(true).isEmpty()
                && work.get(true).stream()
                    .noneMatch(again -> again.verb().equals(old.verb()) && again.key().equals(old.key())))
            .findFirst().ifPresent(old -> {
              throw new Violation("success: a replaced machine lacks a change", old.text());
            });
      }
    }
  }

  /** After a failed start, a server that is up again must not be awaited as stopped, which would lead to another stop. */
  private void checkPastIsClosed() {
    if (log.notes(Topic.DISASTER).stream().map(Event.Note::text).toList().equals(List.of("FAILED_START"))
        && log.notes(Topic.CHANGE).isEmpty() && log.first(Topic.YES, "still fails: not running").isPresent()) {
      throw new Violation("once: a completed wait for a server to stop was repeated", log.notes(Topic.YES).toString());
    }
  }

  private void checkLimit(Request request) {
    if (request.items().stream().anyMatch(item -> cluster.node(item) != null && !scenario.story().selects(item))) {
      throw new Violation("limit: a loop left the limit", request.text());
    }
  }

  private void checkValue(Request request, List<Request> requests) {
    boolean hasSecret = statements.get(request.statement()).has(Option.SECRET);
    var value = request.value();
    if (value.contains("<hidden>")) {
      throw new Violation("same requests: a masked value was sent", request.text());
    }
    boolean isRight = switch (request.verb()) {
      case "restore" -> value.equals(Node.originalSetting(request.node()));
      case "work" -> value.equals(statements.get(request.statement()).has(Option.CLAUSES)
          ? "kv /srv " + request.key()
          : hasSecret ? Cluster.PASSWORD : "");
      // Work that starts over reads the file that it has cleared.
      case "write" -> value.equals(Node.originalFile(request.node(), hasSecret))
          || (value.equals(Node.CLEARED) && Repeats.of(log).mayHaveReadAgain(request, isInAction(request)));
      case "upload" -> log.first(Topic.COMMAND, "--accept-changes").isPresent() || requests.stream()
          .noneMatch(other -> other.verb().equals("upload") && other.isApplied() && !other.value().equals(value));
      default -> true;
    };
    if (!isRight) {
      throw new Violation("same requests: wrong value for " + request.verb(), request.text());
    }
  }

  private boolean isInAction(Request request) {
    return scenario.playbook().all().filter(one -> one.kind() == Statement.Kind.CALL).flatMap(Statement::all)
        .anyMatch(one -> one.id() == request.statement());
  }

  private void checkRunning() {
    for (var node : cluster.nodes()) {
      if (!node.isUp() && !node.dead) {
        throw new Violation("success: a server is down", node.name);
      }
    }
  }

  /** If all that a loop does was edited halfway, the operator must say what becomes of the finished nodes. */
  private void checkEdits(List<Request> requests) {
    if (log.first(Topic.COMMAND, "--edited").isPresent()
        || log.first(Topic.CHANGE, Story.Change.Kind.COMMANDS_REPLACED).isEmpty()) {
      return;
    }
    for (var loop : scenario.playbook().statements()) {
      var ids = loop.all().map(Statement::id).collect(Collectors.toSet());
      var sent = requests.stream().filter(request -> ids.contains(request.statement())).toList();
      if (loop.kind() != Statement.Kind.NODES || loop.has(Option.STOP_AFTER) || sent.stream().noneMatch(Request::edited)
          || !sent.stream().allMatch(request -> request.verb().equals("work"))) {
        continue;
      }
      var finished = sent.stream().map(request -> request.items().getFirst())
          .collect(Collectors.toCollection(TreeSet::new));
      sent.stream().filter(Request::edited).forEach(request -> finished.remove(request.items().getFirst()));
      // An item that had sent its last command may still have been in progress.
      if (finished.size() > (loop.isBatched() ? 2 : 1)) {
        throw new Violation("success: finished nodes ran nothing of the edited loop", finished.toString());
      }
    }
  }

  private void checkRestored(String invariant, Set<Option> exempt) {
    for (var node : cluster.nodes()) {
      node.settings.forEach((key, value) -> {
        if (!node.dead && !value.equals(Node.originalSetting(node.name))
            && exempt.stream().noneMatch(statements.get(Request.statement(key))::has)) {
          throw new Violation(invariant + ": a setting isn't restored", key + " on " + node.name + " is " + value);
        }
      });
    }
  }

  /** {@code --limit} may not cut the inner loop (UPG6013). */
  private static boolean hasLoopInTurn(Statement loop) {
    return loop.kind() == Statement.Kind.NODES
        && loop.body().stream().flatMap(Statement::all).anyMatch(one -> one.kind() == Statement.Kind.NODES);
  }

  /** Some disasters must not show in the result. */
  private void checkFirstRun(Exit exit, List<Request> requests) {
    var struck = log.notes(Topic.DISASTER).stream().map(note -> Disaster.Kind.valueOf(note.text()))
        .collect(Collectors.toSet());
    boolean mayRefuse = !scenario.story().limit().isEmpty()
        && scenario.playbook().all().anyMatch(one -> one.isOverRecords() || hasLoopInTurn(one));
    if (Set.of(Disaster.Kind.SUSPENSION).containsAll(struck) && !(mayRefuse && exit.status() == Status.REFUSED)) {
      requests.stream().filter(Request::isRollback).findFirst().ifPresent(request -> {
        throw new Violation("same requests: a healthy node was rolled back", request.text());
      });
      if (exit.status() != Status.SUCCEEDED) {
        throw new Violation("success: a run on a healthy cluster failed", exit.toString());
      }
    }
    if (struck.equals(Set.of(Disaster.Kind.FULL_DISK))) {
      checkRestored("full disk", Set.of(Option.STAYS));
    }
  }

  /** After a kill, upg may have recorded a change that no node saw, and has to ask. */
  private void checkAbort(Exit exit) {
    int began = log.notes(Topic.COMMAND).getLast().time();
    var missing = cluster.nodes().stream().filter(node -> !node.answers()).toList();
    boolean isDisturbed = wasKilled || !cluster.failing.isEmpty() || missing.size() != 1
        || cluster.nodes().stream().anyMatch(node -> node.diskFull)
        || log.notes(Topic.DISASTER).stream().anyMatch(note -> note.time() > began);
    if (exit.status() == Status.FAILED && !isDisturbed && !missing.getFirst().involved) {
      throw new Violation("abort: it needs a node that the run never changed", missing.getFirst().name);
    }
  }

  private void checkSecrets(Collection<ByteArrayOutputStream> stored) {
    if (scenario.playbook().has(Option.SECRET) && Stream.concat(stored.stream().map(file -> file.toString(UTF_8)),
        cluster.nodes().stream().flatMap(node -> node.locks.values().stream()))
        .anyMatch(text -> SECRET_FORMS.stream().anyMatch(text::contains))) {
      throw new Violation("secrets: the password is stored", "in a file of the run or in a lock");
    }
  }
}
