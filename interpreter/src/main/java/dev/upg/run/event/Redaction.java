package dev.upg.run.event;

import dev.upg.language.diagnostic.Diagnostic;
import dev.upg.language.diagnostic.Label;
import dev.upg.language.diagnostic.Note;
import dev.upg.language.value.Value;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Hides secrets in whatever an event tells: one place, so that no caller can forget it. */
final class Redaction {
  private Redaction() {}

  static RunEvent of(RunEvent event, Secrets secrets) {
    return switch (event) {
      case RunEvent.RunStarted e -> e;
      case RunEvent.RunResumed e -> e;
      // These come from the journal, where secrets are masked.
      case RunEvent.GivenUp e -> e;
      case RunEvent.Edited e -> e;
      case RunEvent.Accepted e -> e;
      case RunEvent.Remarked e -> e;
      case RunEvent.Drifted e -> new RunEvent.Drifted(e.at(), secrets.hide(e.text()));
      case RunEvent.LoopStarted e -> e;
      case RunEvent.NodeStarted e -> e;
      case RunEvent.NodeEnded e -> e;
      case RunEvent.StepStarted e -> new RunEvent.StepStarted(e.at(), e.node(), secrets.hide(e.title()), e.library());
      case RunEvent.StepEnded e ->
        new RunEvent.StepEnded(e.at(), e.node(), secrets.hide(e.title()), e.succeeded(), e.took(), e.library(),
            e.waiting(), e.replayed());
      case RunEvent.CommandStarted e -> new RunEvent.CommandStarted(e.at(), e.id(), e.node(), e.changes(),
          secrets.hide(e.text()), e.input().map(secrets::hide), e.detail());
      case RunEvent.CommandOutput e ->
        new RunEvent.CommandOutput(e.at(), e.id(), e.node(), e.stream(), secrets.hide(e.line()));
      case RunEvent.Uploaded e -> new RunEvent.Uploaded(e.at(), e.id(), e.node(), secrets.hide(e.file()), e.bytes(),
          e.totalBytes(), e.elapsed(), e.complete());
      case RunEvent.CommandEnded e -> e;
      case RunEvent.WaitStarted e -> e;
      case RunEvent.WaitPolled e -> new RunEvent.WaitPolled(e.at(), e.id(), e.node(), e.condition(),
          hide(e.values(), secrets), e.elapsed(), e.left(), e.text());
      case RunEvent.WaitEnded e -> new RunEvent.WaitEnded(e.at(), e.id(), e.node(), e.condition(), e.held(),
          hide(e.values(), secrets), e.polls(), e.took(), e.text(), e.endedBy());
      case RunEvent.ScopeEntered e -> e;
      case RunEvent.ScopeLeft e -> e;
      case RunEvent.GuardEntered e -> e;
      case RunEvent.GuardBroken e -> new RunEvent.GuardBroken(e.at(), e.id(), e.node(), e.condition(),
          secrets.hide(e.why()), hide(e.values(), secrets), e.detail());
      case RunEvent.GuardLeft e -> e;
      case RunEvent.Sleeping e -> e;
      // Its texts were masked when it was made.
      case RunEvent.Hosts e -> e;
      case RunEvent.Said e -> new RunEvent.Said(e.at(), e.node(), secrets.hide(e.text()), e.isInSummary());
      case RunEvent.Finding e ->
        new RunEvent.Finding(e.at(), secrets.hide(e.code()), e.node(), secrets.hide(e.text()),
            secrets.hide(e.advice()));
      case RunEvent.VersionSeen e -> new RunEvent.VersionSeen(e.at(), e.node(), e.before().map(secrets::hide),
          e.after().map(secrets::hide));
      case RunEvent.Failed e ->
        new RunEvent.Failed(e.at(), e.node(), of(e.diagnostic(), secrets), e.facts().stream().map(
            note -> hide(note, secrets)).toList(), e.waiting());
      case RunEvent.Restoring e -> new RunEvent.Restoring(e.at(), e.node(), secrets.hide(e.reason()));
      case RunEvent.Asked e -> new RunEvent.Asked(e.at(), e.node(), of(e.diagnostic(), secrets), e.person(),
          e.status().map(status -> of(status, secrets)));
      case RunEvent.Decided e -> new RunEvent.Decided(e.at(), e.node(), secrets.hide(e.statement()), e.decision(),
          secrets.hide(e.reason()));
      case RunEvent.Answered e -> new RunEvent.Answered(e.at(), e.node(), secrets.hide(e.question()), e.yes(), e.by(), e
          .beforehand());
      case RunEvent.StopAsked e -> e;
      case RunEvent.Paused e -> e;
      case RunEvent.WentOn e -> e;
      case RunEvent.CheckFailing e -> new RunEvent.CheckFailing(e.at(), e.node(), secrets.hide(e.text()));
      case RunEvent.Observed e -> new RunEvent.Observed(e.at(), hide(e.versions(), secrets), of(e.health(), secrets));
      case RunEvent.Measured e -> e;
      case RunEvent.RunEnded e ->
        new RunEvent.RunEnded(e.at(), e.outcome(), e.took(), e.status().map(status -> of(status, secrets)), e.nodes(),
            e.unchanged(), e.waitingFor());
    };
  }

  private static Map<String, String> hide(Map<String, String> values, Secrets secrets) {
    var hidden = new LinkedHashMap<String, String>();
    values.forEach((name, value) -> hidden.put(name, secrets.hide(value)));
    return hidden;
  }

  static Diagnostic of(Diagnostic diagnostic, Secrets secrets) {
    return new Diagnostic(diagnostic.severity(), diagnostic.code(), secrets.hide(diagnostic.title()),
        diagnostic.at().map(label -> new Label(label.span(), secrets.hide(label.text()))),
        diagnostic.related().stream().map(label -> new Label(label.span(), secrets.hide(label.text()))).toList(),
        diagnostic.notes().stream().map(note -> hide(note, secrets)).toList());
  }

  static Value of(Value value, Secrets secrets) {
    return value.mapped(part -> switch (part) {
      case Value.Str(var text) -> Value.text(secrets.hide(text));
      case Value.Json(var content, var path) ->
        new Value.Json(content.map(json -> hideInJson(json, secrets)), secrets.hide(path));
      default -> part;
    });
  }

  private static @Nullable Object hideInJson(@Nullable Object json, Secrets secrets) {
    return switch (json) {
      case null -> null;
      case List<?> items -> items.stream().map(item -> hideInJson(item, secrets)).toList();
      case Map<?, ?> fields -> {
        var hidden = new LinkedHashMap<String, @Nullable Object>();
        fields.forEach((name, field) -> hidden.put(secrets.hide(name.toString()), hideInJson(field, secrets)));
        yield hidden;
      }
      default -> {
        var hidden = secrets.hide(json.toString());
        yield hidden.equals(json.toString()) ? json : hidden;
      }
    };
  }

  private static Note hide(Note note, Secrets secrets) {
    return new Note(note.name(), secrets.hide(note.text()));
  }

  private static ClusterStatus.Health of(ClusterStatus.Health health, Secrets secrets) {
    return new ClusterStatus.Health(health.at(), health.passes(), secrets.hide(health.text()));
  }

  private static ClusterStatus.Server of(ClusterStatus.Server server, Secrets secrets) {
    return new ClusterStatus.Server(secrets.hide(server.name()), server.mayBeDown(), server.down(), server.responding(),
        server.before().map(secrets::hide), server.version().map(secrets::hide), server.changedSince());
  }

  private static ClusterStatus of(ClusterStatus status, Secrets secrets) {
    return new ClusterStatus(status.nodes().stream().map(node -> new ClusterStatus.Node(node.name(), node.state(), node
        .version().map(secrets::hide), node.changedSince(), node.unchanged(), node.detail(),
        node.servers().stream().map(server -> of(server, secrets)).toList(), node.installed().map(secrets::hide)))
        .toList(),
        status.settings().stream().map(secrets::hide)
            .toList(),
        status.health().map(health -> of(health, secrets)),
        status.commands(), status.briefSettings().stream().map(secrets::hide).toList(),
        status.serving().map(serving -> serving.masked(secrets::hide)));
  }
}
