package dev.upg.show.notify;

import dev.upg.run.event.EventListener;
import dev.upg.run.event.RunEvent;
import dev.upg.run.history.Caveats;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** Makes notices of what happens in a run: its start, each node that is done, questions that wait, failures, its end. */
public final class Notices implements EventListener, AutoCloseable {
  /** A service that is slower than this is no service at 2 a.m. */
  private static final Duration PATIENCE = Duration.ofSeconds(5);

  private final List<Webhook> webhooks;
  private final String run;
  private final Caveats caveats = new Caveats();
  private String title = "";
  private int done;
  private List<String> complaints = List.of();
  /** Whether the next failure lists findings. Of any other, only the title is sent: the rest may be a server's log. */
  private boolean hasFindings;

  /** @param run its name */
  public Notices(List<Target> targets, String run) {
    this(targets, run, PATIENCE);
  }

  /** @param patience with one notice, and with what is on its way at the end */
  Notices(List<Target> targets, String run, Duration patience) {
    this.webhooks = targets.stream().map(target -> new Webhook(target, patience)).toList();
    this.run = run;
  }

  @Override
  public void on(RunEvent event) {
    if (webhooks.isEmpty()) {
      return;
    }
    caveats.on(event);
    switch (event) {
      case RunEvent.RunStarted e -> {
        title = e.title();
        send(Notice.Kind.STARTED, e.at(), Optional.empty(), "started" + e.practice().map(cluster -> " on " + cluster)
            .orElse(""));
      }
      case RunEvent.NodeEnded e when e.isDone() ->
        send(Notice.Kind.NODE_DONE, e.at(), Optional.of(e.node()), e.node() + " is done (" + ++done + " so far)");
      case RunEvent.Asked e when e.person() ->
        send(Notice.Kind.QUESTION, e.at(), e.node(), "waiting for a decision in the terminal: "
            + e.diagnostic().title());
      case RunEvent.Finding e -> hasFindings = true;
      case RunEvent.Said e -> hasFindings = false;
      case RunEvent.Failed e -> {
        var listed = e.diagnostic().notes().stream().filter(note -> hasFindings && note.name().equals("more"))
            .map(note -> "\n" + note.text()).findFirst().orElse("");
        hasFindings = false;
        send(Notice.Kind.FAILED, e.at(), e.node(), (e.waiting() ? "waiting: " : "") + e.diagnostic().title() + listed);
      }
      case RunEvent.RunEnded e -> {
        var text = new StringBuilder(e.word());
        e.waitingFor().ifPresent(confirm -> text.append(" for an answer; resume with `--approve " + confirm + "`"));
        caveats.forEach((label, lines) -> lines.forEach(line -> text.append("\n" + label + ": " + line)));
        send(Notice.Kind.ENDED, e.at(), Optional.empty(), text.toString());
      }
      default -> {
      }
    }
  }

  /** The playbook asks something, and waits. */
  public void asked(Instant at, String question) {
    send(Notice.Kind.QUESTION, at, Optional.empty(), "waiting for confirmation: " + question);
  }

  private void send(Notice.Kind kind, Instant at, Optional<String> node, String text) {
    webhooks.forEach(webhook -> webhook.send(new Notice(kind, at, run, title, node, text)));
  }

  /** What didn't arrive, a line for each webhook; after {@link #close}. */
  public List<String> complaints() {
    return complaints;
  }

  @Override
  public void close() {
    complaints = webhooks.stream().flatMap(webhook -> webhook.finish().stream()).toList();
  }
}
