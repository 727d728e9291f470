package dev.upg.show.view;

import dev.upg.language.diagnostic.Cells;
import dev.upg.language.diagnostic.Names;
import dev.upg.run.clock.TimeText;
import dev.upg.run.event.RunEvent;
import dev.upg.run.plan.Plan;
import dev.upg.run.plan.PlanItem;
import dev.upg.run.plan.PlanItem.Block;
import dev.upg.run.plan.PlanItem.Remark;
import dev.upg.run.plan.PlannedServer;
import dev.upg.show.view.Screen.Mark;
import dev.upg.show.view.Screen.Style;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Words the items of a plan. Unless it is {@code whole}, the library's work is summarized, and a loop has its steps once. */
final class PlanSteps {
  private static final int BRIEF_DIFF = 40;
  private static final int BRIEF_WAVES = 6;

  private final Screen screen;
  private final boolean whole;
  private final Map<String, String> hosts;
  /** The library's waits that the current turn has named. A plan changes nothing, so a later step would repeat them. */
  private Set<String> awaited = new HashSet<>();

  PlanSteps(Plan plan, Screen screen, boolean whole) {
    this.screen = screen;
    this.whole = whole;
    this.hosts = plan.servers().stream()
        .collect(Collectors.toMap(PlannedServer::node, PlannedServer::host, (first, second) -> first));
  }

  List<PlanLine> of(List<PlanItem> items) {
    var lines = new ArrayList<PlanLine>();
    for (var item : items) {
      var own = of(item);
      // The library waits twice for one thing where a resume needs it.
      boolean isRepeat = !whole && item instanceof PlanItem.Wait wait && wait.library() && !lines.isEmpty()
          && own.getFirst().text().equals(lines.getLast().text());
      if (!isRepeat) {
        lines.addAll(own);
      }
    }
    return lines;
  }

  private List<PlanLine> of(PlanItem item) {
    return switch (item) {
      case PlanItem.Change change -> List.of(change(change));
      case PlanItem.Wait wait -> List.of(wait(wait));
      case Remark remark -> remark(remark);
      case Block block when isFolded(block) -> block.isRepair() ? List.of() : folded(block);
      case Block block -> block(block);
    };
  }

  private boolean isFolded(Block block) {
    return !whole && (block.facts().containsKey(Block.LIBRARY) || block.facts().containsKey(Block.READY_MADE));
  }

  /** A block that the user hasn't written, without its source. */
  private List<PlanLine> folded(Block block) {
    return switch (block.kind()) {
      case STEP -> List.of(foldedStep(block));
      case SCOPE -> foldedScope(block);
      case GUARD, ENSURE -> of(block.items());
      case IF, ELSE -> unlessEmpty(block, Style.YELLOW, "if needed:");
      case EACH -> unlessEmpty(block, Style.YELLOW, "as often as needed:");
      case LOOP, NODE, ENTER, LEAVE -> block(block);
    };
  }

  private PlanLine change(PlanItem.Change change) {
    var around = new ArrayList<>(List.of(Cells.visible(change.node())));
    change.user().ifPresent(user -> around.add("as " + Cells.oneLine(user)));
    change.directory().ifPresent(directory -> around.add("in " + Cells.oneLine(directory)));
    change.retry().ifPresent(around::add);
    var where = String.join(" ", around);
    if (!whole) {
      return PlanLine.command(where + "  " + command(change), change.since());
    }
    var text = change.text().strip().lines().map(line -> PlanLine.quoted(Style.PLAIN, Cells.visible(line)));
    var input = change.stdin().orElse("").strip().lines()
        .map(line -> PlanLine.quoted(Style.DIM, "< " + Cells.visible(line)));
    return PlanLine.command(where, change.since()).around(Stream.concat(text, input).toList());
  }

  /** A command of one line is never cut. A script has its title or its beginning. */
  private String command(PlanItem.Change change) {
    return change.stdin().isEmpty() && change.text().strip().lines().count() == 1
        ? Cells.oneLine(change.text().strip())
        : Words.command(change.text(), change.stdin(), screen);
  }

  private PlanLine wait(PlanItem.Wait wait) {
    var limit = "timeout " + TimeText.of(wait.timeout());
    boolean isBrief = !whole && !wait.text().isEmpty();
    // After a change, the values of now say nothing about the run.
    var text = isBrief
        ? Cells.oneLine(wait.since().isEmpty() ? wait.text() : Words.title(wait.text())) + "  " + limit
        : "until " + Cells.oneLine(wait.condition()) + (wait.times() == 1 ? "" : " " + wait.times() + " times")
            + "  every " + TimeText.of(wait.every()) + ", " + limit + currently(wait);
    var line = PlanLine.of(Mark.WAITS, Style.PLAIN, text, wait.since());
    return wait.nudges().isEmpty() || (isBrief && wait.library())
        ? line
        : line.around(List.of(PlanLine.of(Mark.NONE, Style.PLAIN, "repeated while waiting:", Optional.empty())
            .around(of(wait.nudges()))));
  }

  private static String currently(PlanItem.Wait wait) {
    return wait.holds().isEmpty() && !wait.values().containsKey(RunEvent.WaitPolled.NOT_KNOWN)
        ? ""
        : "; currently " + ShownValues.of(wait.condition(), wait.holds().orElse(false), wait.values());
  }

  /** One line for a step of the library: what it changes, by title. Questions, messages, diffs and hooks keep their own lines. */
  private PlanLine foldedStep(Block step) {
    var kept = Set.of(Remark.Kind.ASK, Remark.Kind.SAY, Remark.Kind.DIFF, Remark.Kind.WARNING, Remark.Kind.HOOK);
    var remarks = step.all().filter(item -> item instanceof Remark remark && kept.contains(remark.kind())).toList();
    var title = Cells.oneLine(step.title());
    return PlanLine.of(Mark.BEGINS, Style.PLAIN, title, step.since())
        .saying(title, titles(step.items()).map(Cells::oneLine).distinct().toList()).around(of(remarks));
  }

  private Stream<String> titles(List<PlanItem> items) {
    return items.stream().flatMap(item -> switch (item) {
      case PlanItem.Change change -> Stream.of(command(change));
      case PlanItem.Wait wait when wait.text().isEmpty() || (wait.library() && wait.nudges().isEmpty()) ->
        titles(wait.nudges());
      case PlanItem.Wait wait ->
        Stream.of(Words.title(wait.text())).filter(title -> !wait.library() || awaited.add(title));
      case Block scope when scope.kind() == Block.Kind.SCOPE && !hooks(scope).isEmpty() -> titles(body(scope));
      case Block scope when scope.kind() == Block.Kind.SCOPE && scope.facts().containsKey(Block.TEXT) ->
        Stream.concat(Stream.of("with " + scope.facts().get(Block.TEXT)), titles(body(scope)));
      case Block block -> block.isRepair() ? Stream.empty() : titles(block.items());
      case Remark _ -> Stream.empty();
    });
  }

  private static boolean isEdge(PlanItem item) {
    return item instanceof Block part && (part.kind() == Block.Kind.ENTER || part.kind() == Block.Kind.LEAVE);
  }

  private static List<PlanItem> body(Block scope) {
    return scope.items().stream().filter(item -> !isEdge(item)).toList();
  }

  /** Those that a scope runs itself. */
  private static List<PlanItem> hooks(Block scope) {
    return scope.items().stream().filter(PlanSteps::isEdge).flatMap(PlanSteps::hooksIn).toList();
  }

  private static Stream<PlanItem> hooksIn(PlanItem item) {
    return item.all().filter(inner -> inner instanceof Remark remark && remark.kind() == Remark.Kind.HOOK);
  }

  /** A scope of the library is its text, which says what is set and restored. One that runs hooks is their lines. */
  private List<PlanLine> foldedScope(Block scope) {
    if (!hooks(scope).isEmpty()) {
      return of(scope.items().stream().flatMap(item -> isEdge(item) ? hooksIn(item) : Stream.of(item)).toList());
    }
    var text = "with " + scope.facts().getOrDefault(Block.TEXT, "a temporary setting")
        + Optional.ofNullable(scope.facts().get(Block.RESTORES)).map(what -> "; then restores " + what).orElse("");
    return List.of(PlanLine.of(Mark.DONE, Style.GREEN, Cells.oneLine(text), scope.since()).around(of(body(scope))));
  }

  private List<PlanLine> remark(Remark remark) {
    if (!whole && remark.brief().isEmpty()) {
      return List.of();
    }
    var all = whole ? remark.shown() : remark.brief().orElseThrow();
    var text = Cells.oneLine(all);
    var since = remark.since();
    return switch (remark.kind()) {
      case HOLDS -> List.of(PlanLine.of(Mark.DONE, Style.GREEN, "already true: " + text, since));
      case CHECK -> List.of(PlanLine.of(Mark.LOOKS, Style.PLAIN, "require: " + text, since));
      case ASK -> List.of(PlanLine.of(Mark.ATTENTION, Style.YELLOW, "confirm: " + text, since));
      case PAUSE -> List.of(PlanLine.of(Mark.WAITS, Style.PLAIN, "pause " + text, since));
      case SAY -> all.lines().map(line -> PlanLine.of(Mark.NONE, Style.PLAIN, "print: " + Cells.oneLine(line), since))
          .toList();
      case VERSION -> whole ? List.of(PlanLine.of(Mark.NONE, Style.PLAIN, "version of " + text, since)) : List.of();
      case FOUND -> List.of(PlanLine.of(Mark.NONE, Style.PLAIN, "found on " + text, since));
      case DIFF -> List.of(diff(remark));
      case WARNING -> List.of(PlanLine.of(Mark.ATTENTION, Style.YELLOW, text, Optional.empty()));
      case UNKNOWN -> List.of(PlanLine.of(Mark.ATTENTION, Style.YELLOW, text, since));
      case HOOK -> whole ? List.of() : List.of(hook(all, since));
    };
  }

  /** The lines of a hook that is a script can't be joined without changing what it does. */
  private static PlanLine hook(String text, Optional<String> since) {
    var lines = text.lines().map(Cells::visible).toList();
    return lines.size() == 2
        ? PlanLine.command(lines.getFirst() + "  " + lines.getLast(), since)
        : PlanLine.command(lines.getFirst(), since)
            .around(lines.stream().skip(1).map(line -> PlanLine.quoted(Style.PLAIN, line)).toList());
  }

  private PlanLine diff(Remark diff) {
    var all = List.of(diff.text().split("\n", -1));
    int end = whole ? all.size() : Math.min(all.size(), BRIEF_DIFF + 1);
    var lines = new ArrayList<PlanLine>();
    for (var text : all.subList(1, end)) {
      var style = text.startsWith("+") ? Style.GREEN : text.startsWith("-") ? Style.RED : Style.DIM;
      lines.add(PlanLine.quoted(style, Cells.visible(text)));
    }
    if (end < all.size()) {
      lines.add(PlanLine.quoted(Style.DIM, "(`-v` shows more)"));
    }
    return PlanLine.of(Mark.NONE, Style.PLAIN, "diff of " + Cells.oneLine(all.getFirst()), diff.since()).around(lines);
  }

  private List<PlanLine> block(Block block) {
    var title = Cells.oneLine(block.title());
    return switch (block.kind()) {
      case LOOP -> loop(block);
      case NODE -> header(block, Mark.BEGINS, Style.BOLD, title);
      case STEP -> header(block, Mark.BEGINS, Style.PLAIN, title);
      case SCOPE -> header(block, Mark.DONE, Style.GREEN,
          "with " + Cells.oneLine(whole ? title : block.facts().getOrDefault(Block.TEXT, title)));
      case ENTER -> unlessEmpty(block, Style.DIM, switch (block.facts().get("on resume")) {
        case null -> "set:";
        case "rerun" -> "set, again on resume:";
        case String again -> "set, again on resume unless " + Cells.oneLine(again.substring("ensure ".length())) + ":";
      });
      case LEAVE -> unlessEmpty(block, Style.DIM,
          block.facts().containsKey("on failure") ? "restore, unless the block fails after a change:" : "restore:");
      case GUARD -> header(block, Mark.LOOKS, Style.PLAIN, "guard: " + title);
      case IF -> header(block, Mark.NONE, Style.YELLOW, "if " + title);
      case ELSE -> header(block, Mark.NONE, Style.YELLOW, "if not " + title);
      case EACH -> header(block, Mark.NONE, Style.YELLOW, "for each " + title);
      case ENSURE ->
        header(block, Mark.NONE, Style.PLAIN, (block.isRepair() ? "only if needed to ensure " : "to ensure ") + title);
    };
  }

  private List<PlanLine> loop(Block loop) {
    var role = loop.facts().getOrDefault(Block.ROLE, "");
    var nodes = names(loop, "nodes", role);
    var skipped = names(loop, "skipped", role);
    var lines = new ArrayList<>(waves(loop));
    var turns = new LinkedHashMap<SharedSteps.Server, List<PlanLine>>();
    for (var item : loop.items()) {
      if (!(item instanceof Block turn && turn.kind() == Block.Kind.NODE)) {
        lines.addAll(of(item));
      } else if (whole) {
        lines.addAll(header(turn, Mark.BEGINS, Style.BOLD, Roles.label(Cells.oneLine(turn.title()), role)));
      } else {
        turns.computeIfAbsent(new SharedSteps.Server(Cells.oneLine(turn.title()), hosts.getOrDefault(turn.title(), "")),
            any -> new ArrayList<>()).addAll(turn(turn));
      }
    }
    lines.addAll(SharedSteps.of(turns));
    if (nodes.isEmpty() ? skipped.isEmpty() : lines.isEmpty()) {
      return List.of();
    }
    var title = nodes.isEmpty() ? "nothing to do" : "for " + nodes + pace(loop);
    return List.of(PlanLine.of(Mark.BEGINS, Style.BOLD, title + (skipped.isEmpty() ? "" : "; skipped: " + skipped),
        loop.since()).around(lines));
  }

  private List<PlanLine> turn(Block turn) {
    var outer = awaited;
    awaited = new HashSet<>();
    var lines = of(turn.items());
    awaited = outer;
    return lines;
  }

  private static String pace(Block loop) {
    var waves = loop.loop().map(Block.Loop::waves).orElse(List.of());
    int most = waves.stream().mapToInt(List::size).max().orElse(0);
    if (waves.size() <= 1) {
      return most > 1 ? ", all at once" : "";
    }
    return most == 1 ? ", one at a time" : ", up to " + most + " at a time";
  }

  private List<PlanLine> waves(Block loop) {
    var waves = loop.facts().getOrDefault(Block.WAVES, "").lines().toList();
    int shown = whole ? waves.size() : Math.min(waves.size(), BRIEF_WAVES);
    var lines = new ArrayList<PlanLine>();
    for (int i = 0; i < shown; i++) {
      lines.add(PlanLine.of(Mark.NONE, Style.PLAIN, "wave " + (i + 1) + ": " + Cells.oneLine(waves.get(i)),
          Optional.empty()));
    }
    if (shown < waves.size()) {
      lines.add(PlanLine.of(Mark.NONE, Style.DIM, "(`-v` shows all " + waves.size() + " waves)", Optional.empty()));
    }
    return lines;
  }

  /** A block has them in one text, which programs read, too. */
  private static String names(Block loop, String fact, String role) {
    var all = loop.facts().getOrDefault(fact, "");
    return all.isEmpty() ? "" : Cells.oneLine(Names.of(Roles.labels(List.of(all.split(", ", -1)), role)));
  }

  private List<PlanLine> header(Block block, Mark mark, Style style, String title) {
    return List.of(PlanLine.of(mark, style, title, block.since()).around(of(block.items())));
  }

  private List<PlanLine> unlessEmpty(Block block, Style style, String title) {
    return header(block, Mark.NONE, style, title).stream().filter(line -> !line.inside().isEmpty()).toList();
  }
}
