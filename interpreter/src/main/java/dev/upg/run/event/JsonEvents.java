package dev.upg.run.event;

import dev.upg.language.diagnostic.Diagnostic;
import dev.upg.run.json.DiagnosticJson;
import dev.upg.run.json.JsonOutput;
import dev.upg.run.json.RecordCodec;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * A run for machines: one JSON object a line, pure ASCII. Names never change within a version; new ones may be added, so a
 * reader passes over what it doesn't know.
 *
 * <p>Each has {@code event} and {@code at} (ISO 8601, UTC, of the run's clock); the first also has {@code version}, 1.
 * {@code node} is there where the event has to do with one. Times taken are milliseconds. A {@code ?} may be missing.
 *
 * <pre>
 * diagnostic       diagnostic                                    before the run: the playbook, inventory or parameters
 * hint             text                                          before the run: what to know of it, as which questions will be asked
 * run-started      title file practice? limit[]? log?
 * run-resumed      aborting done[] begun[]                       of a run that an earlier process began
 * drifted          text                                          the cluster isn't as that process left it
 * loop-started     loop nodes[] skipped[] upToDate[]? finished?
 * node-started     node index total
 * node-ended       node succeeded tookMs stopped?                stopped: it is unfinished, and didn't fail itself
 * step-started     node? title
 * step-ended       node? title succeeded tookMs replayed?
 * command-started  id node changes command input?
 * command-output   id node stream (stdout, stderr) line
 * uploaded         id node file bytes totalBytes elapsedMs complete  of a command's upload: each second, and at its end
 * command-ended    id node exitCode? tookMs
 * wait-started     id node? condition timeoutMs
 * wait-polled      id node? condition values{} elapsedMs leftMs
 * wait-ended       id node? condition held values{} polls tookMs  the values that were seen last
 *                  endedBy? (return, failure, interruption)      if it neither held nor timed out
 * scope-entered    node? scope
 * scope-left       node? scope succeeded
 * guard-entered    id node? condition everyMs
 * guard-broken     id node? condition why values{}
 * guard-left       id node? condition
 * said             node? text
 * finding          code node? text advice                        one for each node, before the message that lists it
 * accepted         code node? text reason                        by {@code --accept}; a resume repeats the earlier ones
 * version-seen     node before? after?
 * restoring        node? reason                                  why, before the restores that follow a failure
 * failed           node? diagnostic                              its form: {@link DiagnosticJson}; with a node the run goes on
 * asked            node? diagnostic person                       what becomes of a failure; false: it was said before
 * decided          node? statement decision (retry, skip, stop) reason?
 * answered         node? question yes by beforehand              a question of the playbook; beforehand: by {@code --yes}
 * paused           node                                          before it, until a person goes on
 * went-on          node waitedMs
 * check-failing    node text                                     after a success: a node that was healthy isn't any more
 * stop-asked       by
 * measured         name title totalMs partsMs{}                  on a practice cluster, before the end
 * run-ended        outcome (succeeded, failed, stopped) tookMs log? status?  {nodes[{name state version? changedSince}] stillSet[] health?{at passes? text}}
 * </pre>
 *
 * <p>When a run stops at a {@code confirm} that nobody can answer, {@code step-ended}, {@code node-ended} and {@code failed} have {@code waiting}, and {@code run-ended} has {@code waitingFor}: the name for {@code --approve}.
 */
public final class JsonEvents implements EventListener {
  /** A diagnostic points into source text, which JSON doesn't have, so it can't be read back. */
  public static final RecordCodec CODEC = new RecordCodec(true,
      List.of(new RecordCodec.Form<>(Diagnostic.class, DiagnosticJson::tree, json -> {
        throw new IllegalArgumentException("a diagnostic can't be read back");
      })));
  /** The field that names the event. */
  public static final String EVENT = "event";

  private final PrintWriter out;
  private Optional<Path> log = Optional.empty();
  private List<String> limit = List.of();
  private boolean first = true;

  public JsonEvents(PrintWriter out) {
    this.out = out;
  }

  /** Where the log of the run is written; before its first event. */
  public synchronized void logIsIn(Path file) {
    log = Optional.of(file);
  }

  /** Nodes and groups that loops are limited to; before the run's first event. */
  public synchronized void limitedTo(List<String> names) {
    limit = List.copyOf(names);
  }

  /** Something found before the run could begin. */
  public void diagnostic(Instant at, Diagnostic diagnostic) {
    versioned(beforeRun("diagnostic", at).set("diagnostic", DiagnosticJson.tree(diagnostic)));
  }

  /** Something to know before the run begins. */
  public void hint(Instant at, String text) {
    versioned(beforeRun("hint", at).put("text", text));
  }

  private static ObjectNode beforeRun(String event, Instant at) {
    return JsonNodeFactory.instance.objectNode().put(EVENT, event).put("at", at.toString());
  }

  @Override
  public synchronized void on(RunEvent event) {
    var line = CODEC.write(EVENT, event);
    if (event instanceof RunEvent.RunStarted && !limit.isEmpty()) {
      limit.forEach(line.putArray("limit")::add);
    }
    if (event instanceof RunEvent.RunStarted || event instanceof RunEvent.RunEnded) {
      log.ifPresent(file -> line.put("log", file.toString()));
    }
    if (line.has("status")) {
      // The long field comes last, for people who read these lines.
      line.set("status", line.remove("status"));
    }
    versioned(line);
  }

  private synchronized void versioned(ObjectNode line) {
    JsonOutput.println(first ? JsonOutput.document().setAll(line) : line, out);
    first = false;
  }
}
