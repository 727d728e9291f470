package dev.upg.show.view;

import dev.upg.language.diagnostic.Cells;
import dev.upg.run.event.HostState;
import dev.upg.run.plan.Plan;
import dev.upg.run.plan.PlanItem;
import dev.upg.run.plan.PlanItem.Block;
import dev.upg.run.plan.PlanItem.Remark;
import dev.upg.show.view.Screen.Mark;
import dev.upg.show.view.Screen.Style;
import java.util.ArrayList;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A plan as a person reads it: the servers, the point of no return, the steps, and what was discovered. No line is cut. */
public final class PlanText {
  private static final String INDENT = "  ";

  private final Screen screen;
  private final boolean whole;

  private PlanText(Screen screen, boolean whole) {
    this.screen = screen;
    this.whole = whole;
  }

  /** @param whole whether each server's commands are shown in all their lines, as they would be sent */
  public static List<String> lines(Plan plan, Screen screen, boolean whole) {
    return lines(plan, List.of(), screen, whole);
  }

  /** @param hosts if there are any, their table replaces that of the servers */
  public static List<String> lines(Plan plan, List<HostState> hosts, Screen screen, boolean whole) {
    var text = new PlanText(screen, whole);
    var steps = new PlanSteps(plan, screen, whole);
    var byDiscovery = plan.items().stream()
        .collect(
            Collectors.partitioningBy(item -> item instanceof Remark remark && remark.kind() == Remark.Kind.FOUND));
    var noReturn = plan.noReturn().stream()
        .map(notice -> PlanLine.of(Mark.ATTENTION, Style.YELLOW, Cells.oneLine(notice), Optional.empty())).toList();
    var rest = steps.of(Stream.concat(byDiscovery.get(false).stream(), byDiscovery.get(true).stream()).toList());
    var lines = new ArrayList<String>();
    var table = hosts.isEmpty() ? PlanTable.lines(plan.servers(), screen, whole) : HostTable.lines(hosts, plan, screen);
    Stream.of(table, text.laidOut(noReturn, 0),
        text.laidOut(rest, 0))
        .filter(section -> !section.isEmpty()).forEach(section -> {
          if (!lines.isEmpty()) {
            lines.add("");
          }
          lines.addAll(section);
        });
    return lines;
  }

  private List<String> laidOut(List<PlanLine> lines, int depth) {
    return lines.stream()
        .flatMap(line -> Stream.concat(rows(line, depth).stream(), laidOut(line.inside(), depth + 1).stream()))
        .toList();
  }

  private List<String> rows(PlanLine line, int depth) {
    if (line.form() == PlanLine.Form.QUOTED) {
      return List.of(INDENT.repeat(depth + 1) + screen.paint(line.style(), line.text()));
    }
    var text = line.text() + (line.parts().isEmpty() ? "" : ": " + String.join(", ", line.parts()));
    var wrap = new Wrap(INDENT.length() * (depth + 2), screen.lineWidth());
    var pieces = line.form() == PlanLine.Form.PROSE ? wrap.rows(text, true) : List.of(text);
    var rows = new ArrayList<String>();
    rows.add(INDENT.repeat(depth) + screen.paint(line.style(), screen.mark(line.mark())) + " " + pieces.getFirst());
    pieces.stream().skip(1).forEach(piece -> rows.add(wrap.lead(piece) + piece));
    var known = line.since().filter(any -> whole)
        .map(change -> (screen.unicode() ? "  ≈" : "  ~") + " known after " + Cells.oneLine(change));
    rows.add((rows.removeLast() + screen.paint(Style.DIM, known.orElse(""))).stripTrailing());
    return rows;
  }

  /** How many changes each node and the cluster get, in the order of the first. */
  public static Map<String, Long> changes(Plan plan) {
    var unlikely = Collections.<PlanItem>newSetFromMap(new IdentityHashMap<>());
    plan.all().filter(item -> item instanceof Block block && block.isRepair())
        .forEach(repair -> repair.all().forEach(unlikely::add));
    return plan.all().filter(item -> item instanceof PlanItem.Change && !unlikely.contains(item))
        .map(PlanItem.Change.class::cast)
        .collect(Collectors.groupingBy(PlanItem.Change::target, LinkedHashMap::new, Collectors.counting()));
  }
}
