package dev.upg.show.view;

import dev.upg.language.diagnostic.Cells;
import dev.upg.language.diagnostic.Names;
import dev.upg.run.event.ClusterStatus;
import dev.upg.run.event.ClusterStatus.Command;
import dev.upg.run.event.ClusterStatus.Node;
import dev.upg.run.journal.Caveats;
import dev.upg.show.view.Screen.Style;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;

/**
 * How the cluster is, on a few lines: which nodes run which version, which may be down, what is still set, whether the health check passes, what can be
 * typed. The same at the end of a run and in {@code upg show}.
 */
public final class StatusBlock {
  private static final DateTimeFormatter CLOCK = DateTimeFormatter.ofPattern("HH:mm:ss");
  private static final int TITLE = 13;
  /** So many nodes that may be down are named: somebody has to look after each. */
  private static final int MAY_BE_DOWN = 50;

  private final Screen screen;
  private final int width;
  private final List<String> lines = new ArrayList<>();

  private StatusBlock(Screen screen, int width) {
    this.screen = screen;
    this.width = width;
  }

  /** For a file or a pipe. */
  public static List<String> plain(ClusterStatus status, ZoneId zone) {
    return lines(status, Screen.plain(true), Integer.MAX_VALUE, zone);
  }

  /** @param width of the longest line; commands are never broken */
  static List<String> lines(ClusterStatus status, Screen screen, int width, ZoneId zone) {
    var block = new StatusBlock(screen, width);
    block.nodes(status.nodes());
    block.rows("still set", status.settings().isEmpty() ? List.of("nothing") : status.settings(),
        status.settings().isEmpty() ? Style.PLAIN : Style.YELLOW);
    status.health().ifPresent(health -> block.row("health check", health.passes().map(passes -> passes
        ? "passes: "
        : "FAILS: ").orElse("unknown: ") + Cells.oneLine(health.text()) + " ("
        + CLOCK.format(health.at().atZone(zone))
        + ")", health.passes().map(passes -> passes ? Style.GREEN : Style.RED).orElse(Style.YELLOW)));
    block.commands(status.commands());
    return block.lines;
  }

  static List<String> lines(Caveats caveats, Screen screen, int width) {
    var block = new StatusBlock(screen, width);
    caveats.forEach((title, texts) -> block.rows(title, texts, Style.YELLOW));
    return block.lines;
  }

  private void nodes(List<Node> nodes) {
    var groups = new LinkedHashMap<String, List<Node>>();
    nodes.stream().sorted(Comparator.comparing(Node::state))
        .forEach(node -> groups.computeIfAbsent(state(node), state -> new ArrayList<>()).add(node));
    var title = Optional.of("nodes");
    for (var group : groups.entrySet()) {
      row(title.orElse(""), names(group.getValue()) + ": " + group.getKey(), style(group.getValue().getFirst()));
      title = Optional.empty();
    }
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
    boolean isKnown = !node.changedSince();
    var version = node.version().map(Cells::oneLine).filter(text -> isKnown || node.state() != ClusterStatus.State.DONE)
        .map(text -> (isKnown ? "" : "was ") + text + ", ").orElse("");
    return version + node.word();
  }

  private void commands(List<Command> commands) {
    int longest = commands.stream().filter(command -> !command.remark().isEmpty())
        .mapToInt(command -> Cells.width(command.text())).max().orElse(0);
    commands.forEach(command -> lines.add((screen.paint(Style.DIM, Cells.pad(command.purpose(), TITLE)) + screen.paint(
        Style.BOLD, Cells.pad(Cells.visible(command.text()), longest)) + "   " + command.remark()).stripTrailing()));
  }

  private void rows(String title, List<String> texts, Style style) {
    for (int i = 0; i < texts.size(); i++) {
      row(i == 0 ? title : "", Cells.oneLine(texts.get(i)), style);
    }
  }

  /** Nothing is cut: it is what the reader came for. */
  private void row(String title, String text, Style style) {
    var lead = screen.paint(Style.DIM, Cells.pad(title, TITLE));
    for (var line : wrapped(text, Math.max(width - TITLE, TITLE))) {
      lines.add(lead + screen.paint(style, line));
      lead = " ".repeat(TITLE);
    }
  }

  private static List<String> wrapped(String text, int width) {
    var lines = new ArrayList<String>();
    var line = new StringBuilder();
    for (var word : text.split(" ")) {
      if (!line.isEmpty() && Cells.width(line + " " + word) > width) {
        lines.add(line.toString());
        line.setLength(0);
      }
      line.append(line.isEmpty() ? "" : " ").append(word);
    }
    lines.add(line.toString());
    return lines;
  }
}
