package dev.upg.show.view;

import dev.upg.language.diagnostic.Cells;
import dev.upg.language.diagnostic.Names;
import dev.upg.run.clock.TimeText;
import dev.upg.run.event.DownNow;
import dev.upg.show.view.Screen.Mark;
import dev.upg.show.view.Screen.Style;
import dev.upg.show.view.TextView.Keys;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * The lines at the bottom of a terminal: how far the loop is, each node, which settings are in force, the keys. Not a full screen: what happened stays in the
 * terminal's history, can be searched and copied, and is still there after the end.
 */
record LivePanel(Screen screen) {
  /** Below this many lines or cells there is only one line. */
  private static final int LOWEST = 10;
  private static final int NARROWEST = 40;
  private static final int TIME_COLUMN = 7;

  /** A line, without colours. */
  record Line(Style style, String text) {}

  /** Empty before the run begins and after its end; no line is wider than the screen, and they take half of it at most. */
  List<Line> lines(LiveRun run, DownNow down, Keys keys, Instant now) {
    if (!run.isRunning()) {
      return List.of();
    }
    // One cell stays free: a full last column makes some terminals wrap.
    int width = screen.width().getAsInt() - 1;
    int height = screen.height().getAsInt();
    if (height < LOWEST || width < NARROWEST) {
      return List.of(new Line(Style.DIM, work(run, now, width)));
    }
    var below = new ArrayList<Line>();
    if (run.loop().filter(loop -> loop.isAtWork() || !run.paused().isEmpty()).isEmpty()) {
      below.add(new Line(Style.PLAIN, work(run, now, width)));
    }
    run.restoring().ifPresent(
        reason -> below.add(new Line(Style.RED, screen.cut("Restoring after a failure: " + reason, width))));
    down(down).ifPresent(line -> below.add(new Line(line.style, screen.cut(line.text, width))));
    if (!run.scopes().isEmpty()) {
      below.add(new Line(Style.DIM, screen.cut("Temporary settings: " + Names.of(run.scopes()), width)));
    }
    if (keys.keys()) {
      below.add(keys(run, down, keys, width));
    }
    var lines = new ArrayList<Line>();
    lines.add(new Line(Style.DIM, header(run, keys, now, width)));
    int room = height / 2 - below.size() - 1;
    run.loop().ifPresent(loop -> lines.addAll(nodes(run, loop, now, room, width)));
    lines.addAll(below);
    return lines;
  }

  private static Optional<Line> down(DownNow down) {
    if (!down.stopped().isEmpty()) {
      var them = down.stopped().size() == 1 ? "it" : "them";
      return Optional
          .of(new Line(Style.RED, "Down now: " + Cells.oneLine(Names.of(down.stopped())) + ". Stopping the run "
              + (down.staysDown() ? "leaves " : "may leave ") + them + " down"));
    }
    return down.unverified().isEmpty()
        ? Optional.empty()
        : Optional.of(new Line(Style.YELLOW, "May still be down: " + Cells.oneLine(Names.of(down.unverified()))));
  }

  private String header(LiveRun run, Keys keys, Instant now, int width) {
    var parts = new ArrayList<String>();
    run.loop().ifPresent(loop -> {
      parts.add(loop.progress());
      int failed = loop.count(LiveLoop.State.FAILED);
      if (failed > 0) {
        parts.add(failed + " failed");
      }
      loop.wave().ifPresent(parts::add);
      loop.rest(now).ifPresent(rest -> parts.add("about " + about(rest) + " left"));
    });
    if (!run.paused().isEmpty()) {
      parts.add("paused before " + Cells.visible(Names.of(run.paused())));
    } else if (keys.pausing()) {
      parts.add("will pause before the next node");
    }
    var rule = screen.rule();
    var text = rule.repeat(2) + (parts.isEmpty() ? "" : " " + String.join(", ", parts) + " ");
    var end = " " + TimeText.whole(run.elapsed(now)) + " " + rule.repeat(2);
    int room = width - Cells.width(text) - Cells.width(end);
    return screen.cutMiddle("", text + rule.repeat(Math.max(0, room)), end, width);
  }

  /** An estimate to the second would promise too much. */
  private static String about(Duration rest) {
    long seconds = rest.toSeconds();
    long step = seconds < 20 ? 1 : seconds < 120 ? 5 : seconds < 600 ? 30 : 60;
    return TimeText.whole(Duration.ofSeconds((seconds + step - 1) / step * step));
  }

  private List<Line> nodes(LiveRun run, LiveLoop loop, Instant now, int room, int width) {
    var all = loop.nodes();
    boolean isCut = all.size() > room;
    var chosen = loop.choose(isCut ? room - 1 : room);
    int column = Math.min(Transcript.NODE_COLUMN,
        all.stream().mapToInt(node -> Cells.width(loop.label(node))).max().orElse(0));
    var shown = new ArrayList<Line>();
    chosen.forEach(node -> shown.add(node(run, node, loop.label(node), now, column, width)));
    if (isCut) {
      var rest = all.stream().filter(node -> !chosen.contains(node))
          .sorted(Comparator.comparing(LiveLoop.Node::state))
          .collect(Collectors.groupingBy(LiveLoop.Node::word, LinkedHashMap::new, Collectors.counting()));
      shown.add(new Line(Style.DIM, screen.cut("  and " + rest.entrySet().stream()
          .map(each -> each.getValue() + " " + each.getKey()).collect(Collectors.joining(", ")), width)));
    }
    return shown;
  }

  private Line node(LiveRun run, LiveLoop.Node node, String label, Instant now, int column, int width) {
    var name = Cells.pad(screen.cut(label, column), column) + "  ";
    return switch (node.state()) {
      case TO_DO ->
        new Line(Style.DIM, screen.cutMiddle("  " + name, Cells.pad("", TIME_COLUMN) + "  pending", "", width));
      case AT_WORK -> {
        var elapsed = Cells.pad(TimeText.whole(Duration.between(node.started().orElseThrow(), now)), TIME_COLUMN);
        var lead = screen.mark(Mark.BEGINS) + " " + name + elapsed + "  ";
        var work = run.work(node.name()).map(its -> its.text(now, screen, width - Cells.width(lead))).orElse("");
        yield new Line(Style.BOLD, screen.cut(lead + work, width));
      }
      case DONE -> ended(node, Mark.DONE, Style.GREEN, name, width);
      case FAILED -> ended(node, Mark.FAILED, Style.RED, name, width);
    };
  }

  private Line ended(LiveLoop.Node node, Mark mark, Style style, String name, int width) {
    var took = Cells.pad(TimeText.whole(node.took().orElseThrow()), TIME_COLUMN);
    var versions = node.before().filter(before -> !node.after().equals(Optional.of(before)))
        .flatMap(before -> node.after().map(after -> "  " + Cells.oneLine(before) + " " + screen.arrow() + " "
            + Cells.oneLine(after)))
        .orElse("");
    return new Line(style,
        screen.cutMiddle(screen.mark(mark) + " " + name + took + "  ", node.word() + versions, "", width));
  }

  private String work(LiveRun run, Instant now, int width) {
    return screen.cut(run.work().map(its -> its.text(now, screen, width))
        .orElseGet(() -> screen.mark(Mark.BEGINS) + " running  " + TimeText.whole(run.elapsed(now))), width);
  }

  private Line keys(LiveRun run, DownNow down, Keys keys, int width) {
    if (keys.stopping()) {
      var effect = down.stopped().isEmpty() || !down.staysDown()
          ? "finish running commands, restore settings and stop"
          : "stop, and leave " + Cells.oneLine(Names.of(down.stopped())) + " down; p pauses after this turn";
      return new Line(Style.YELLOW, screen.cut("press s again to " + effect, width));
    }
    var pause = keys.pausing() || !run.paused().isEmpty() ? "p continue" : "p pause before the next node";
    return new Line(Style.DIM,
        screen.cut(pause + "   d " + (keys.details() ? "fewer details" : "details") + "   s stop",
            width));
  }
}
