package dev.upg.show.view;

import dev.upg.language.diagnostic.Cells;
import dev.upg.language.diagnostic.Names;
import dev.upg.run.clock.TimeText;
import dev.upg.run.event.RunEvent;
import dev.upg.run.plan.Plan;
import dev.upg.run.plan.PlanItem;
import dev.upg.run.plan.PlanItem.Block;
import dev.upg.run.plan.PlanItem.Remark;
import dev.upg.show.view.Screen.Mark;
import dev.upg.show.view.Screen.Style;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A plan as a person reads it: a line for each thing, what belongs together indented. */
public final class PlanText {
  private static final String INDENT = "  ";
  private static final int BRIEF_DIFF = 40;

  private final Screen screen;
  private final boolean whole;
  /** Of the current loop; see {@link Roles}. */
  private String role = "";
  private final List<String> lines = new ArrayList<>();
  /** The index of the last line that lists nodes with the same steps. */
  private int alikeAt = -1;

  private PlanText(Screen screen, boolean whole) {
    this.screen = screen;
    this.whole = whole;
  }

  /** @param whole whether commands are shown in all their lines, as they would be sent */
  public static List<String> lines(Plan plan, Screen screen, boolean whole) {
    var text = new PlanText(screen, whole);
    text.add(plan.items(), 0);
    return text.lines;
  }

  /** The lines with which those of the whole plan will begin, given its beginning. */
  public static List<String> firstLines(Plan beginning, Screen screen, boolean whole) {
    var text = new PlanText(screen, whole);
    text.add(beginning.items(), 0);
    // The next node may join that line.
    return text.alikeAt >= 0 && text.alikeAt == text.lines.size() - 1
        ? text.lines.subList(0, text.alikeAt)
        : text.lines;
  }

  private void add(List<PlanItem> items, int depth) {
    items.forEach(item -> {
      switch (item) {
        case PlanItem.Change change -> change(change, depth);
        case PlanItem.Wait wait -> wait(wait, depth);
        case Remark remark -> remark(remark, depth);
        case Block repair when !whole && isRepair(repair) && repair.facts().containsKey(Block.LIBRARY) -> {
        }
        case Block block when isFolded(block) -> folded(block, depth);
        case Block block -> block(block, depth);
      }
    });
  }

  /** A block of the library, without its source. */
  private void folded(Block block, int depth) {
    switch (block.kind()) {
      case STEP -> foldedStep(block, depth);
      case SCOPE -> foldedScope(block, depth);
      case GUARD, ENSURE -> add(block.items(), depth);
      case IF, ELSE -> uncertain(block, depth, "if needed:");
      case EACH -> uncertain(block, depth, "as often as needed:");
      case LOOP, NODE, ENTER, LEAVE -> block(block, depth);
    }
  }

  /** Omitted if none of its items has a line. */
  private void uncertain(Block block, int depth, String title) {
    int before = lines.size();
    header(block, depth, Mark.NONE, Style.YELLOW, title);
    if (lines.size() == before + 1) {
      lines.removeLast();
    }
  }

  private void change(PlanItem.Change change, int depth) {
    var around = new ArrayList<String>();
    change.user().ifPresent(user -> around.add("as " + Cells.oneLine(user)));
    change.directory().ifPresent(directory -> around.add("in " + Cells.oneLine(directory)));
    change.retry().ifPresent(around::add);
    var where = Cells.visible(change.node()) + (around.isEmpty() ? "" : " " + String.join(" ", around)) + "  ";
    if (!whole) {
      line(depth, Mark.CHANGES, Style.PLAIN, where + Words.command(change.text(), change.stdin(), screen), "",
          change.since());
      return;
    }
    line(depth, Mark.CHANGES, Style.PLAIN, where.strip(), "", change.since());
    change.text().strip().lines().forEach(text -> lines.add(INDENT.repeat(depth + 2) + Cells.visible(text)));
    change.stdin().ifPresent(input -> input.strip().lines().forEach(
        text -> lines.add(INDENT.repeat(depth + 2) + screen.paint(Style.DIM, "< " + Cells.visible(text)))));
  }

  private void wait(PlanItem.Wait wait, int depth) {
    var limit = "timeout " + TimeText.of(wait.timeout());
    boolean isBrief = !whole && !wait.text().isEmpty();
    if (isBrief) {
      // After a change, the values of now say nothing about the run.
      line(depth, Mark.WAITS, Style.PLAIN,
          Cells.oneLine(wait.since().isEmpty() ? wait.text() : Words.title(wait.text())), "  " + limit, wait.since());
    } else {
      var often = wait.times() == 1 ? "" : " " + wait.times() + " times";
      var now = wait.holds().isEmpty() && !wait.values().containsKey(RunEvent.WaitPolled.NOT_KNOWN)
          ? ""
          : "; currently " + ShownValues.of(wait.condition(), wait.holds().orElse(false), wait.values());
      line(depth, Mark.WAITS, Style.PLAIN, "until " + Cells.oneLine(wait.condition()) + often,
          "  every " + TimeText.of(wait.every()) + ", " + limit + now, wait.since());
    }
    if (isBrief && wait.library()) {
      // The library waits twice for one thing where a resume needs it.
      if (lines.size() > 1 && lines.getLast().equals(lines.get(lines.size() - 2))) {
        lines.removeLast();
      }
    } else if (!wait.nudges().isEmpty()) {
      lines.add(INDENT.repeat(depth + 1) + "repeated while waiting:");
      add(wait.nudges(), depth + 2);
    }
  }

  /** One line for a step of the library: what it changes, by title. Questions, messages and diffs keep their own lines. */
  private void foldedStep(Block step, int depth) {
    var titles = titles(step.items()).distinct().collect(Collectors.joining(", "));
    line(depth, Mark.BEGINS, Style.PLAIN, Cells.oneLine(step.title() + (titles.isEmpty() ? "" : ": " + titles)), "",
        step.since().or(() -> new Plan(step.items()).all().flatMap(item -> item.since().stream()).findFirst()));
    new Plan(step.items()).all().forEach(item -> {
      if (item instanceof Remark remark
          && Set.of(Remark.Kind.ASK, Remark.Kind.SAY, Remark.Kind.DIFF, Remark.Kind.WARNING).contains(remark.kind())) {
        remark(remark, depth + 1);
      }
    });
  }

  private Stream<String> titles(List<PlanItem> items) {
    return items.stream().flatMap(item -> switch (item) {
      case PlanItem.Change change -> Stream.of(Words.command(change.text(), change.stdin(), screen));
      case PlanItem.Wait wait ->
        wait.text().isEmpty() || (wait.library() && wait.nudges().isEmpty())
            ? titles(wait.nudges())
            : Stream.of(Words.title(wait.text()));
      case Block block when block.kind() == Block.Kind.SCOPE && block.facts().containsKey(Block.TEXT) ->
        Stream.concat(Stream.of("with " + block.facts().get(Block.TEXT)), titles(body(block)));
      case Block block -> isRepair(block) ? Stream.empty() : titles(block.items());
      case Remark remark -> Stream.empty();
    });
  }

  private static List<PlanItem> body(Block scope) {
    return scope.items().stream()
        .filter(
            item -> !(item instanceof Block part && Set.of(Block.Kind.ENTER, Block.Kind.LEAVE).contains(part.kind())))
        .toList();
  }

  /** A scope of the library is its text, which says what is set and restored. */
  private void foldedScope(Block scope, int depth) {
    line(depth, Mark.DONE, Style.GREEN,
        "with " + Cells.oneLine(scope.facts().getOrDefault(Block.TEXT, "a temporary setting")),
        Optional.ofNullable(scope.facts().get(Block.RESTORES)).map(text -> "; then restores " + Cells.oneLine(text))
            .orElse(""),
        scope.since());
    add(body(scope), depth + 1);
  }

  /** Consecutive nodes for which the library takes the same steps share a line. */
  private void nodes(List<PlanItem> items, int depth) {
    var rest = new ArrayDeque<>(items);
    while (!rest.isEmpty()) {
      var first = rest.remove();
      add(List.of(first), depth);
      if (first instanceof Block model && isFoldedNode(model)) {
        var alike = new ArrayList<String>();
        while (rest.peek() instanceof Block next && isFoldedNode(next) && shape(next).equals(shape(model))) {
          alike.add(Roles.label(next.title(), role));
          rest.remove();
        }
        if (!alike.isEmpty()) {
          var text = Names.of(alike) + ": the same steps as " + Roles.label(model.title(), role);
          alikeAt = lines.size();
          line(depth, Mark.BEGINS, Style.BOLD, Cells.oneLine(text), "", Optional.empty());
        }
      }
    }
  }

  private boolean isFoldedNode(Block node) {
    return node.kind() == Block.Kind.NODE
        && new Plan(node.items()).all().anyMatch(item -> item instanceof Block block && isFolded(block));
  }

  private boolean isFolded(Block block) {
    return !whole && block.facts().containsKey(Block.LIBRARY);
  }

  private List<String> shape(Block node) {
    var plain = new PlanText(Screen.plain(true), false);
    plain.add(node.items(), 0);
    return plain.lines.stream().map(line -> line.replace(node.title(), "").replaceFirst("  ≈$", "")).toList();
  }

  private void remark(Remark remark, int depth) {
    if (!whole && remark.brief().isEmpty()) {
      return;
    }
    var text = Cells.oneLine(whole ? remark.shown() : remark.brief().orElseThrow());
    switch (remark.kind()) {
      case HOLDS -> line(depth, Mark.DONE, Style.GREEN, "already true: " + text, "", remark.since());
      case CHECK -> line(depth, Mark.LOOKS, Style.PLAIN, "require: " + text, "", remark.since());
      case ASK -> line(depth, Mark.ATTENTION, Style.YELLOW, "confirm: " + text, "", remark.since());
      case PAUSE -> line(depth, Mark.WAITS, Style.PLAIN, "pause " + text, "", remark.since());
      case SAY -> line(depth, Mark.NONE, Style.PLAIN, "print: " + text, "", remark.since());
      case VERSION -> line(depth, Mark.NONE, Style.PLAIN, "version of " + text, "", remark.since());
      case FOUND -> lines.add(INDENT.repeat(depth) + screen.mark(Mark.NONE) + " found on " + text);
      case DIFF -> diff(remark, depth);
      case WARNING ->
        lines.add(INDENT.repeat(depth) + screen.paint(Style.YELLOW, screen.mark(Mark.ATTENTION)) + " " + text);
      case UNKNOWN -> line(depth, Mark.ATTENTION, Style.YELLOW, text, "", remark.since());
    }
  }

  private void diff(Remark diff, int depth) {
    var all = List.of(diff.text().split("\n", -1));
    line(depth, Mark.NONE, Style.PLAIN, "diff of " + Cells.oneLine(all.getFirst()), "", diff.since());
    int end = whole ? all.size() : Math.min(all.size(), BRIEF_DIFF + 1);
    for (var text : all.subList(1, end)) {
      var style = text.startsWith("+") ? Style.GREEN : text.startsWith("-") ? Style.RED : Style.DIM;
      lines.add(INDENT.repeat(depth + 2) + screen.paint(style, Cells.visible(text)));
    }
    if (end < all.size()) {
      lines.add(INDENT.repeat(depth + 2) + screen.paint(Style.DIM, "(`-v` shows more)"));
    }
  }

  private void block(Block block, int depth) {
    var title = Cells.oneLine(block.title());
    switch (block.kind()) {
      case LOOP -> loop(block, depth);
      case NODE -> header(block, depth, Mark.BEGINS, Style.BOLD, Roles.label(title, role));
      case STEP -> header(block, depth, Mark.BEGINS, Style.PLAIN, title);
      case SCOPE -> header(block, depth, Mark.DONE, Style.GREEN,
          "with " + Cells.oneLine(whole ? title : block.facts().getOrDefault(Block.TEXT, title)));
      case ENTER -> quiet(block, depth, switch (block.facts().get("on resume")) {
        case null -> "set:";
        case "rerun" -> "set, again on resume:";
        case String again -> "set, again on resume unless " + Cells.oneLine(again.substring("ensure ".length())) + ":";
      });
      case LEAVE -> quiet(block, depth, block.facts().containsKey("on failure")
          ? "restore, unless the block fails after a change:"
          : "restore:");
      case GUARD -> header(block, depth, Mark.LOOKS, Style.PLAIN, "guard: " + title);
      case IF -> header(block, depth, Mark.NONE, Style.YELLOW, "if " + title);
      case ELSE -> header(block, depth, Mark.NONE, Style.YELLOW, "if not " + title);
      case EACH -> header(block, depth, Mark.NONE, Style.YELLOW, "for each " + title);
      case ENSURE -> header(block, depth, Mark.NONE, Style.PLAIN,
          (isRepair(block) ? "only if needed to ensure " : "to ensure ") + title);
    }
  }

  private void loop(Block block, int depth) {
    var nodes = block.facts().getOrDefault("nodes", "");
    if (nodes.isEmpty() && !block.facts().containsKey("skipped")) {
      return;
    }
    var outer = role;
    role = block.facts().getOrDefault(Block.ROLE, "");
    line(depth, Mark.NONE, Style.BOLD, nodes.isEmpty() ? "nothing to do" : names(nodes), "  "
        + Cells.oneLine(block.facts().getOrDefault("at once", "")) + " at a time"
        + Optional.ofNullable(block.facts().get("skipped")).map(left -> "; skipped: " + names(left)).orElse(""),
        block.since());
    var waves = block.facts().getOrDefault(Block.WAVES, "").lines().toList();
    for (int i = 0; i < waves.size(); i++) {
      line(depth + 1, Mark.NONE, Style.PLAIN, "wave " + (i + 1) + ": " + Cells.oneLine(waves.get(i)), "",
          Optional.empty());
    }
    nodes(block.items(), depth + 1);
    role = outer;
  }

  /** A block has them in one text, which programs read, too. */
  private String names(String all) {
    return Names.of(Roles.labels(List.of(all.split(", ")), role));
  }

  private void header(Block block, int depth, Mark mark, Style style, String title) {
    line(depth, mark, style, title, "", block.since());
    add(block.items(), depth + 1);
  }

  /** Without a line of its own when there is nothing in it. */
  private void quiet(Block block, int depth, String title) {
    if (!block.items().isEmpty()) {
      header(block, depth, Mark.NONE, Style.DIM, title);
    }
  }

  /** On a terminal the middle gives way; {@code end} and what it is known after stay. */
  private void line(int depth, Mark mark, Style style, String text, String end, Optional<String> since) {
    var lead = INDENT.repeat(depth) + screen.mark(mark) + " ";
    var known = since.map(change -> (screen.unicode() ? "  ≈" : "  ~") + (whole
        ? " known after " + Cells.oneLine(change)
        : "")).orElse("");
    var shown = screen.cut(text + end, Math.max(screen.lineWidth() - Cells.width(lead + known), 16));
    lines.add((INDENT.repeat(depth) + screen.paint(style, screen.mark(mark)) + " " + shown
        + screen.paint(Style.DIM, known)).stripTrailing());
  }

  /** How many changes each node and the cluster get, in the order of the first. */
  public static Map<String, Long> changes(Plan plan) {
    var unlikely = Collections.<PlanItem>newSetFromMap(new IdentityHashMap<>());
    plan.all().filter(item -> item instanceof Block block && isRepair(block))
        .forEach(repair -> new Plan(List.of(repair)).all().forEach(unlikely::add));
    return plan.all().filter(item -> item instanceof PlanItem.Change && !unlikely.contains(item))
        .map(PlanItem.Change.class::cast)
        .collect(Collectors.groupingBy(PlanItem.Change::target, LinkedHashMap::new, Collectors.counting()));
  }

  private static boolean isRepair(Block block) {
    return block.facts().containsKey(Block.REPAIR);
  }
}
