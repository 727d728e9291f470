package dev.upg.show.view;

import dev.upg.language.diagnostic.Cells;
import dev.upg.language.diagnostic.Names;
import dev.upg.run.event.ClusterStatus;
import dev.upg.run.event.ClusterStatus.Command;
import dev.upg.run.event.ClusterStatus.Node;
import dev.upg.run.event.RunEvent;
import dev.upg.run.event.Serving;
import dev.upg.run.history.Caveats;
import dev.upg.show.view.Screen.Style;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * How the cluster is, on a few lines: whether it serves, which nodes are down, which run which version, what is still set, what can be typed. The same at
 * the failure prompt, at the end of a run and in {@code upg show}.
 */
public final class StatusBlock {
  private static final int TITLE = 13;
  /** So many nodes that may be down are named: somebody has to look after each. */
  private static final int MAY_BE_DOWN = 50;

  /** A longer command doesn't move the remarks of the others. */
  private static final int ALIGNED = 40;

  private final Screen screen;
  private final List<String> lines = new ArrayList<>();

  private StatusBlock(Screen screen) {
    this.screen = screen;
  }

  /** For the log: with every saved value. */
  public static List<String> plain(ClusterStatus status, ZoneId zone) {
    var screen = Screen.plain(true);
    var lines = lines(status, "still set", status.settings(), screen, zone);
    lines.addAll(commands(status.commands(), screen));
    return lines;
  }

  /**
   * Without the commands.
   *
   * @param title that of the settings
   */
  static List<String> lines(ClusterStatus status, String title, List<String> settings, Screen screen, ZoneId zone) {
    var block = new StatusBlock(screen);
    var serving = status.serving().filter(found -> !found.silent().isEmpty());
    serving.ifPresent(found -> block.serving(found, zone));
    // The check of the others has all that the whole cluster's would add. A log is searched for both.
    boolean isExplained = screen.live() && serving.flatMap(Serving::otherProblems).isPresent();
    status.health().filter(_ -> !isExplained).ifPresent(health -> block.health(health, zone));
    if (status.health().isEmpty() && serving.isEmpty()) {
      status.serving().ifPresent(found -> block.serving(found, zone));
    }
    block.nodes(status.nodes(), serving.map(Serving::silent).orElse(List.of()));
    block.rows(title, settings.isEmpty() ? List.of("nothing") : settings,
        settings.isEmpty() ? Style.PLAIN : Style.YELLOW);
    return block.lines;
  }

  /** For the failure prompt. Empty if the run has changed nothing, and knows nothing of the cluster. */
  static List<String> beforePrompt(ClusterStatus status, Screen screen, ZoneId zone) {
    var block = new StatusBlock(screen);
    status.serving().ifPresent(found -> block.serving(found, zone));
    block.nodes(status.nodes().stream().filter(node -> node.state() == ClusterStatus.State.MAY_BE_DOWN).toList(),
        List.of());
    block.rows("still set", status.briefSettings(), Style.YELLOW);
    return block.lines;
  }

  /** The row that says whether the cluster was serving when an earlier run ended. */
  public static List<String> lines(Serving serving, Screen screen, ZoneId zone) {
    var block = new StatusBlock(screen);
    block.serving(serving, " (when the run ended, at " + Words.CLOCK.format(serving.at().atZone(zone)) + ")");
    return block.lines;
  }

  private void serving(Serving found, ZoneId zone) {
    serving(found, " (" + Words.CLOCK.format(found.at().atZone(zone)) + ")");
  }

  private void serving(Serving found, String time) {
    var silent = Cells.oneLine(Names.of(found.silent(), MAY_BE_DOWN));
    var problems = found.otherProblems().orElse(List.of());
    if (found.silent().isEmpty() && problems.isEmpty()) {
      row("cluster", "serving: all servers respond, and the health check passes" + time, Style.GREEN);
    } else if (found.silent().isEmpty()) {
      row("cluster", "NOT HEALTHY, although all servers respond: " + first(problems) + time, Style.RED);
    } else if (found.responding().isEmpty()) {
      row("cluster", "NO SERVER RESPONDS to upg" + time, Style.RED);
    } else if (found.otherProblems().isEmpty()) {
      int all = found.responding().size() + found.silent().size();
      row("cluster", found.responding().size() + " of " + all + " servers respond; not " + silent + time, Style.RED);
    } else if (problems.isEmpty()) {
      row("cluster", "serving without " + silent + ": the rest passes the health check" + time, Style.YELLOW);
    } else {
      row("cluster", "MAY NOT BE SERVING: no response from " + silent + ", and the rest fails the health check: "
          + first(problems) + time, Style.RED);
    }
  }

  private static String first(List<String> problems) {
    return Cells.oneLine(problems.getFirst()) + (problems.size() > 1 ? Names.more(problems.size() - 1) : "");
  }

  static List<String> lines(RunEvent.Observed observed, Screen screen, ZoneId zone) {
    var block = new StatusBlock(screen);
    var servers = new LinkedHashMap<String, List<String>>();
    observed.versions()
        .forEach((server, version) -> servers.computeIfAbsent(version, any -> new ArrayList<>()).add(server));
    servers.forEach((version, names) -> block.row(block.lines.isEmpty() ? "running now" : "",
        Cells.oneLine(Names.of(names, MAY_BE_DOWN) + ": " + (version.isEmpty() ? "not responding" : version)),
        version.isEmpty() ? Style.RED : Style.PLAIN));
    block.health(observed.health(), zone);
    return block.lines;
  }

  private void health(ClusterStatus.Health health, ZoneId zone) {
    row("health check", health.passes().map(passes -> passes ? "passes: " : "FAILS: ").orElse("unknown: ")
        + Cells.oneLine(health.text()) + " (" + Words.CLOCK.format(health.at().atZone(zone)) + ")",
        health.passes().map(passes -> passes ? Style.GREEN : Style.RED).orElse(Style.YELLOW));
  }

  static List<String> lines(Caveats caveats, Screen screen) {
    var block = new StatusBlock(screen);
    caveats.forEachVisible((title, texts) -> block.rows(title, texts, Style.YELLOW));
    return block.lines;
  }

  /** @param silent the servers that didn't respond at the end. The run need not have taken them down */
  private void nodes(List<Node> nodes, List<String> silent) {
    Predicate<Node> isLost = node -> style(node) != Style.RED && silent.contains(node.name());
    Function<Node, Style> style = node -> isLost.test(node) ? Style.RED : style(node);
    var groups = new LinkedHashMap<String, List<Node>>();
    nodes.stream()
        .sorted(
            Comparator.comparing((Node node) -> style.apply(node) != Style.RED).thenComparing(node -> !node.isDown())
                .thenComparing(Node::state))
        .forEach(node -> groups
            .computeIfAbsent(state(node) + (isLost.test(node) ? ", but NOT RESPONDING" : ""), _ -> new ArrayList<>())
            .add(node));
    int first = lines.size();
    groups.forEach((state, group) -> row(lines.size() == first ? "nodes" : "", names(group) + ": " + state,
        style.apply(group.getFirst())));
  }

  static Style style(Node node) {
    return switch (node.state()) {
      case MAY_BE_DOWN, GIVEN_UP -> Style.RED;
      case DONE -> node.unchanged() ? Style.PLAIN : Style.GREEN;
      case IN_PROGRESS, UNFINISHED, CHANGED -> Style.YELLOW;
      case PENDING, NOT_TOUCHED -> Style.PLAIN;
    };
  }

  private static String names(List<Node> nodes) {
    var names = nodes.stream().map(Node::name).map(Cells::visible).toList();
    boolean isFine = nodes.getFirst().state() != ClusterStatus.State.MAY_BE_DOWN;
    return isFine ? Names.of(names) : Names.of(names, MAY_BE_DOWN);
  }

  /** A version that nobody has seen since a change isn't told as today's. */
  private static String state(Node node) {
    var versions = node.differingVersions().stream().flatMap(server -> server.version()
        .map(version -> server.name() + (server.changedSince() ? " was " : " ") + version).stream()).toList();
    if (!versions.isEmpty()) {
      return Cells.oneLine(node.labelByServer() + " (" + String.join(", ", versions) + ")");
    }
    boolean isKnown = !node.changedSince();
    if (node.state() == ClusterStatus.State.MAY_BE_DOWN && !isKnown) {
      return Cells
          .oneLine(node.labelByServer() + node.installed().map(version -> " after installing " + version).orElse("")
              + node.version().map(version -> " (was " + version + ")").orElse(""));
    }
    var version = node.version().map(Cells::oneLine).filter(text -> isKnown || node.state() != ClusterStatus.State.DONE)
        .map(text -> (isKnown ? "" : "was ") + text + ", ").orElse("");
    return version + Cells.oneLine(node.labelByServer());
  }

  /** A command is never broken. If a remark doesn't fit beside its command, it goes below. */
  static List<String> commands(List<Command> commands, Screen screen) {
    int longest = commands.stream().filter(command -> !command.remark().isEmpty())
        .mapToInt(command -> Cells.width(command.text())).filter(width -> width <= ALIGNED).max().orElse(0);
    var lines = new ArrayList<String>();
    for (var command : commands) {
      var text = Cells.visible(command.text());
      var line = screen.paint(Style.DIM, Cells.pad(command.purpose(), TITLE)) + screen.paint(Style.BOLD, text);
      var remark = " ".repeat(Math.max(0, longest - Cells.width(text))) + "   " + command.remark();
      if (TITLE + Cells.width(text) > screen.lineWidth()) {
        // Below its remark, the command has the whole width.
        lines.addAll(row(command.purpose(), command.remark(), Style.PLAIN, screen));
        lines.add("  " + screen.paint(Style.BOLD, text));
      } else if (command.remark().isEmpty() || TITLE + Cells.width(text + remark) <= screen.lineWidth()) {
        lines.add((line + remark).stripTrailing());
      } else if (Cells.width(text) <= longest && 2 * (TITLE + longest) < screen.lineWidth()) {
        lines.addAll(new Wrap(TITLE + longest + 3, screen.lineWidth())
            .beside(line + " ".repeat(longest - Cells.width(text) + 3), command.remark(), true));
      } else {
        lines.add(line);
        lines.addAll(row("", command.remark(), Style.PLAIN, screen));
      }
    }
    return lines;
  }

  private void rows(String title, List<String> texts, Style style) {
    for (int i = 0; i < texts.size(); i++) {
      row(i == 0 ? title : "", Cells.oneLine(texts.get(i)), style);
    }
  }

  private void row(String title, String text, Style style) {
    lines.addAll(row(title, text, style, screen));
  }

  /** Nothing is cut: it is what the reader came for. */
  static List<String> row(String title, String text, Style style, Screen screen) {
    int indent = Math.max(TITLE, Cells.width(title) + 1);
    var wrap = new Wrap(indent, screen.lineWidth());
    var lines = new ArrayList<String>();
    for (var row : wrap.rows(text, true)) {
      lines.add(((lines.isEmpty() ? screen.paint(Style.DIM, Cells.pad(title, indent)) : wrap.lead(row))
          + screen.paint(style, row)).stripTrailing());
    }
    return lines;
  }
}
