package dev.upg.show.view;

import dev.upg.language.diagnostic.Cells;
import dev.upg.language.diagnostic.Names;
import dev.upg.language.source.Lines;
import dev.upg.run.event.ClusterStatus;
import dev.upg.run.event.ClusterStatus.Command;
import dev.upg.run.history.Caveats;
import dev.upg.run.history.Change;
import dev.upg.run.history.NodeState;
import dev.upg.run.history.OpenScope;
import dev.upg.run.history.RunRecord;
import dev.upg.run.journal.Entry;
import dev.upg.run.journal.Reason;
import dev.upg.run.session.EarlierRuns;
import dev.upg.run.session.RolledBack;
import dev.upg.run.session.TakenOver;
import dev.upg.show.view.Screen.Style;
import java.io.IOException;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.Stream;

/**
 * What matters about a run at 2 a.m.: what is done, what is half done and set, what isn't begun, and what to type next.
 *
 * @param returned by node, the rollback that has returned it. What this run did there is no longer its state
 * @param isDefault whether a command without a run's name means this run
 * @param isVerbose whether it lists the processes, the last changes and the report
 */
public record RunPage(RunRecord record, Optional<String> damage, Map<String, String> returned, ZoneId zone,
    Screen screen, boolean isDefault, boolean isVerbose, List<String> lines) {
  private static final DateTimeFormatter STAMP = DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm:ss");
  /** So many of a node's last changes are shown. */
  private static final int CHANGES = 3;
  private static final int LONGEST = 100;

  /** @param log where its log is, as seen from here */
  public static List<String> lines(EarlierRuns.Found run, String log, ZoneId zone, Screen screen, boolean isDefault,
      boolean isVerbose) {
    // A damaged journal is shown as far as it can be read.
    var damage = run.record().isEmpty() ? Optional.of(run.damage()) : Optional.<String>empty();
    return run.record().or(run::before)
        .map(record -> new RunPage(record, damage, returned(record), zone, screen, isDefault, isVerbose,
            new ArrayList<>()).write(log))
        .orElseGet(() -> List.of(run.folder().name() + ": " + run.damage()));
  }

  private List<String> write(String log) {
    head();
    details();
    lines.add("");
    end(log);
    return lines;
  }

  private void head() {
    if (damage.isEmpty()) {
      record.harm().ifPresent(harm -> lines.add(screen.paint(Style.RED, Cells.oneLine(harm))));
    }
    lines.add(record.opened().facts().getOrDefault("title", ""));
    row("run", record.folder().name() + record.cluster().map(cluster -> " of cluster " + cluster).orElse("")
        + record.processes().stream().map(process -> ", by " + process.user() + "@" + process.host())
            .reduce((_, last) -> last).orElse(""));
    record.processes().stream().filter(_ -> isVerbose)
        .forEach(process -> row("", process.how() + " by " + process.user() + "@" + process.host()
            + ", process " + process.pid() + ", " + STAMP.format(process.at().atZone(zone))));
    row("state", damage.map(why -> "damaged: " + why).orElseGet(() -> state() + ", last update " + STAMP.format(record
        .last().atZone(zone))));
    damage.ifPresent(why -> row("", "last readable state, from " + STAMP.format(record.last().atZone(zone)) + ":"));
    if (record.isEndUnknown() && damage.isEmpty()) {
      row("",
          "upg was killed, or it lost the store and saved the rest on the nodes, where `upg resume` and `upg abort` "
              + "read it. What follows may be out of date.");
    }
    record.waits().ifPresent(question -> row("question", shown(question)));
    TakenOver.of(record.folder()).ifPresent(taken -> {
      row("taken over", "by " + taken.user() + "@" + taken.host() + ", " + STAMP.format(taken.at().atZone(zone))
          + ", for run " + taken.run());
      if (record.state().canGoOn()) {
        row("", "before you continue, check what that run changed: `upg show " + taken.run()
            + record.folder().storeOption() + "`");
      }
    });
    record.rollsBack().ifPresent(run -> row("rolls back",
        "run " + run + record.rollbackGoal().map(goal -> ", on the way to " + goal).orElse("")));
    rows("rolled back", returned.values().stream().distinct()
        .map(run -> Names.of(returned.keySet().stream().filter(node -> run.equals(returned.get(node))).toList())
            + ", by run " + run)
        .toList());
    if (record.isIncomplete()) {
      row("", "the journal's last records are missing; the run restored its settings before it exited");
    }
  }

  /** By node, the rollback that has returned it. */
  public static Map<String, String> returned(RunRecord record) {
    try {
      return RolledBack.returned(record.folder());
    } catch (IOException unreadable) {
      return Map.of();
    }
  }

  private String state() {
    if (record.waitingFor().isPresent()) {
      return "waiting for an answer";
    }
    if (record.isEndUnknown()) {
      return "the end of the journal is unknown";
    }
    var word = record.state().name().toLowerCase(Locale.ROOT);
    if (isRunning()) {
      return word
          + (record.waits().isPresent() ? ": waiting for an answer" : record.stopping() ? ": stopping" : "");
    }
    boolean tellsWhy = !record.why().isEmpty() && record.state() != RunRecord.State.ABORTED && record.cause().isEmpty();
    return word + (tellsWhy ? ": " + record.why() : "");
  }

  /** What a person may have to look after by hand. */
  private void details() {
    Caveats.of(record).forEachVisible(this::rows);
    var halfDone = record.unfinished().stream().filter(node -> !returned.containsKey(node.name())).toList();
    halfDone.forEach(this::changes);
    record.cut().stream().filter(intent -> halfDone.stream().noneMatch(node -> last(node).stream().anyMatch(
        change -> change.intent().equals(intent)))).forEach(intent -> row(isRunning() ? "running" : "unknown",
            intent.node().map(node -> node + ": ").orElse("") + shown(intent.title())));
    rows("answered", record.answers().stream()
        .map(answer -> Words.CLOCK.format(answer.at().atZone(zone)) + " " + shown(answer.text())).toList());
    record.skipped().forEach(skip -> row("skipped", skip.key().itemName().map(node -> node + ": ").orElse("")
        + skip.what().map(RunPage::shown).orElse("an interrupted change") + " (" + Reason.describe(skip.why()) + ")"));
  }

  private static List<Change> last(NodeState node) {
    return node.changes().subList(Math.max(0, node.changes().size() - CHANGES), node.changes().size());
  }

  private void changes(NodeState node) {
    // A completed start would read as a running server, and the cause says what has failed.
    var changes = last(node).stream()
        .filter(change -> isVerbose || record.cause().isEmpty() || change.outcome() == Change.Outcome.UNKNOWN).toList();
    changes.forEach(change -> row(change == changes.getFirst() ? "last changes" : "",
        Words.CLOCK.format(change.at().atZone(zone)) + " " + node.name() + ": " + where(node, change.intent())
            + shown(change.intent().title()) + switch (change.outcome()) {
              case COMPLETED -> ": done";
              case FAILED, NEVER_RAN -> ": " + Reason.describe(change.why());
              case SKIPPED -> ": skipped: " + Reason.describe(change.why());
              case UNKNOWN -> isRunning()
                  ? ": running"
                  : ": result unknown" + (canGoOn() ? "; `upg resume` checks the node" : "");
            }));
  }

  private static String where(NodeState node, Entry.Intent intent) {
    return intent.node().filter(name -> !name.equals(node.name())).map(name -> "on " + name + ": ").orElse("");
  }

  private static String shown(String text) {
    var line = Lines.squeezed(text);
    return line.length() <= LONGEST ? line : line.substring(0, LONGEST) + "…";
  }

  private void end(String log) {
    var status = new ClusterStatus(
        record.status().nodes().stream().filter(node -> !returned.containsKey(node.name())).toList(),
        record.openScopes(),
        record.status().health().map(RunPage::dated), commands(), record.openScopes(OpenScope::brief),
        record.status().serving());
    var below = new ArrayList<String>();
    if (canGoOn() && !record.secrets().isEmpty()) {
      below.addAll(StatusBlock.row("",
          "FILE must set " + String.join(", ", record.secrets()) + ": secrets aren't stored", Style.PLAIN, screen));
    }
    var report = new Command("report", "upg report " + record.folder().name() + record.folder().storeOption(),
        "generates an HTML report");
    below.addAll(StatusBlock.commands(
        Stream.concat(Stream.of(new Command("log", log, "")), Stream.of(report).filter(_ -> isVerbose || !canGoOn()))
            .toList(),
        screen));
    var state = StatusBlock.lines(status, record.isEndUnknown() ? "may be set" : "still set",
        status.briefSettings(), screen, zone);
    var ending = new Ending(record.cause(), record.waitingFor().isPresent(), status.commands(), screen);
    // The title must stay on the screen too.
    var above = Stream.concat(lines.stream(), state.stream()).toList();
    lines.clear();
    lines.addAll(ending.lines(above, below, 0, OptionalInt.empty()));
  }

  /** A check that passed when the run ended says nothing of now. */
  private static ClusterStatus.Health dated(ClusterStatus.Health last) {
    return last.passes().orElse(false)
        ? new ClusterStatus.Health(last.at(), Optional.empty(), last.text() + " passed when the run ended")
        : last;
  }

  private List<Command> commands() {
    if (isRunning()) {
      var process = record.processes().getLast();
      return List.of(
          new Command("follow", "upg show " + record.folder().name() + record.folder().storeOption() + " --follow", ""),
          new Command("stop",
              "kill " + process.pid(), "on " + process.host() + (record.stopping()
                  ? ": also kills running commands, like a second Ctrl-C"
                  : ", like Ctrl-C")));
    }
    if (record.state().canGoOn() && !record.isResumable()) {
      return Command.AGAIN.with(ClusterStatus.Option.of(record.waitingFor(), List.of()));
    }
    return canGoOn() ? record.commands(!isDefault) : List.of();
  }

  private boolean canGoOn() {
    return damage.isEmpty() && record.isResumable();
  }

  private boolean isRunning() {
    return record.state() == RunRecord.State.RUNNING;
  }

  private void rows(String title, List<String> texts) {
    for (int i = 0; i < texts.size(); i++) {
      row(i == 0 ? title : "", texts.get(i).replaceAll("\\s+", " "));
    }
  }

  private void row(String title, String text) {
    // Old values, and what failed, may hold what a command printed.
    lines.addAll(StatusBlock.row(title, Cells.visible(text), Style.PLAIN, screen));
  }
}
