package dev.upg.show.view;

import dev.upg.run.event.JsonEvents;
import dev.upg.run.history.Caveats;
import dev.upg.run.history.Change;
import dev.upg.run.history.NodeState;
import dev.upg.run.journal.Entry;
import dev.upg.run.journal.Moment.GivenAnswer;
import dev.upg.run.json.JsonOutput;
import dev.upg.run.session.EarlierRuns;
import dev.upg.run.session.TakenOver;
import java.util.List;
import java.util.Locale;
import tools.jackson.databind.node.ObjectNode;

/**
 * What is known of a run as a JSON object in one line:
 *
 * <pre>
 * version    1
 * run        its name
 * title      the playbook's
 * cluster    only for a run in a store: its {@code --cluster}, or else its first host in parentheses
 * rollout    its {@code --rollout}, if any
 * state      running, succeeded, failed, stopped, aborted or died; damaged, unreadable or unknown (of another upg): then only version, run, state and why are there
 * endUnknown true if a stored run counts as died: it may also have lost the store, and have ended in order
 * why        the title of what ended it; empty when nothing failed
 * takenOver  {run user host at} who took the cluster from it, for which run; only until it goes on
 * waits      the question whose answer it waits for; only while it does
  * waitingFor the name for {@code --approve}; only if it stopped at a question that nobody could answer. Its state is failed
 * stopping   whether it was asked to stop, and is at work still
 * incomplete whether it ended well and the journal lacks its last records
 * practice   whether its cluster was a model
 * last       when it was last heard of, ISO 8601
 * halfDone   whether the cluster isn't as it was before or as it is to be: a node half done, a setting not put back
 * processes  [{how user host pid at}] that worked on it
 * nodes      [{name state changes status}]: not_started, half_done, done or given_up, with [{at node command written fate why}]; fate: made, failed, skipped or cut;
 *            status: the words on the screen, such as "may be down"
 * stillSet   [text] what was entered and not put back: the scope, its node and its old values
 * unknown    [{at node command written}] changes of which nobody knows whether they were made
 * skipped    [{at command why}] what a person, or `on resume skip`, left out
 * answers    [{at question yes by beforehand}] to the playbook's questions, if there were any; beforehand: by {@code --yes}
 * givenUp    [{at node by reason notRestored}] nodes that the operator declared dead for good, if there are any
 * accepted   [{at code node text reason}] findings that {@code --accept} has accepted, if there are any; node may be missing
 * edited     [{at node written was now}] completed commands that were edited and not repeated, if there are any
 * next       {resume abort secrets} only when it can be gone on with: what is typed for that, or to put back and end it; FILE in it gives these parameters
 * </pre>
 */
public final class RunJson {
  private RunJson() {}

  public static String line(EarlierRuns.Found run) {
    var json = JsonOutput.document().put("run", run.folder().name());
    if (run.record().isEmpty()) {
      return json.put("state", run.word()).put("why", run.damage()).toString();
    }
    var record = run.record().get();
    json.put("title", record.opened().facts().getOrDefault("title", ""))
        .put("state", record.state().name().toLowerCase(Locale.ROOT)).put("why", record.why());
    record.cluster().ifPresent(cluster -> json.put("cluster", cluster));
    record.rollout().ifPresent(id -> json.put("rollout", id));
    TakenOver.of(record.folder()).ifPresent(taken -> JsonEvents.CODEC.addFields(json.putObject("takenOver"), taken));
    if (record.isEndUnknown()) {
      json.put("endUnknown", true);
    }
    record.waitingFor().ifPresent(confirm -> json.put("waitingFor", confirm));
    record.waits().ifPresent(question -> json.put("waits", question));
    json.put("stopping", record.stopping()).put("incomplete", record.isIncomplete())
        .put("practice", record.opened().facts().containsKey("practice")).put("last", record.last()
            .toString())
        .put("halfDone", record.isHalfDone());
    var processes = json.putArray("processes");
    record.processes().forEach(process -> processes.addObject().put("how", process.how()).put("user", process.user())
        .put("host", process.host()).put("pid", process.pid()).put("at", process.at().toString()));
    var nodes = json.putArray("nodes");
    record.nodes().forEach(node -> node(nodes.addObject(), node).put("status", node.status().word()));
    record.openScopes().forEach(json.putArray("stillSet")::add);
    var unknown = json.putArray("unknown");
    record.cut().forEach(intent -> change(unknown.addObject(), intent));
    var skipped = json.putArray("skipped");
    record.skipped().forEach(skip -> {
      var object = skipped.addObject().put("at", skip.at().toString());
      skip.what().ifPresent(what -> object.put("command", what));
      object.put("why", skip.why());
    });
    answers(record.answers(), json);
    Caveats.write(record, json);
    if (record.isResumable()) {
      var next = json.putObject("next").put("resume", record.resume()).put("abort", record.abort());
      record.secrets().forEach(next.putArray("secrets")::add);
    }
    return json.toString();
  }

  /** Adds {@code answers}, unless there are none. */
  public static void answers(List<GivenAnswer> answers, ObjectNode json) {
    answers.forEach(answer -> json.withArray("answers").addObject().put("at", answer.at().toString())
        .put("question", answer.question()).put("yes", answer.yes()).put("by", answer.by())
        .put("beforehand", answer.beforehand()));
  }

  private static ObjectNode node(ObjectNode json, NodeState node) {
    json.put("name", node.name()).put("state", node.isGivenUp()
        ? "given_up"
        : node.isFinished() ? "done" : node.isUnfinished() ? "half_done" : "not_started");
    var changes = json.putArray("changes");
    node.changes()
        .forEach(change -> change(changes.addObject(), change.intent()).put("fate", fate(change.outcome())).put(
            "why", change.why()));
    return json;
  }

  private static String fate(Change.Outcome outcome) {
    return switch (outcome) {
      case COMPLETED -> "made";
      case FAILED, NEVER_RAN -> "failed";
      case SKIPPED -> "skipped";
      case UNKNOWN -> "cut";
    };
  }

  /** Adds the fields that name a change. */
  public static ObjectNode change(ObjectNode json, Entry.Intent intent) {
    json.put("at", intent.at().toString());
    intent.node().ifPresent(node -> json.put("node", node));
    return json.put("command", intent.what()).put("written", intent.where());
  }
}
