package dev.upg.run.plan;

import java.util.List;
import java.util.stream.Stream;

/**
 * What a run would do.
 *
 * @param items in the order of the run
 * @param servers in the order of their turns; none if the run would fail
 * @param noReturn what the library says about the point of no return
 */
public record Plan(List<PlanItem> items, List<PlannedServer> servers, List<String> noReturn) {
  public Plan {
    items = List.copyOf(items);
    servers = List.copyOf(servers);
    noReturn = List.copyOf(noReturn);
  }

  /**
   * What two plans of the same run have in common: which nodes in which order, what is set and put back, each change that is
   * certain. What is as of now is left out: by the time of the run it may be another.
   */
  public List<String> outline() {
    return all().flatMap(item -> switch (item) {
      case PlanItem.Change change when change.since().isEmpty() -> Stream.of(change.node() + ": " + change.text()
          + change.stdin().map(input -> " < " + input).orElse(""));
      case PlanItem.Block block when block.kind() == PlanItem.Block.Kind.LOOP -> Stream.of(block.title() + ": "
          + block.facts().get("nodes"));
      case PlanItem.Block block when block.kind() == PlanItem.Block.Kind.NODE -> Stream.of("node " + block.title());
      case PlanItem.Block block when block.kind() == PlanItem.Block.Kind.SCOPE -> Stream.of("with " + block.title());
      case PlanItem.Remark remark when remark.kind() == PlanItem.Remark.Kind.VERSION && remark.since().isEmpty() ->
        Stream.of("version of " + remark.text());
      case PlanItem.Remark remark when remark.kind() == PlanItem.Remark.Kind.FOUND ->
        Stream.of("found on " + remark.text());
      default -> Stream.<String>of();
    }).toList();
  }

  /** An entry of this or a similar plan's outline, in one line: a script by its title, and a block of the library without its source. */
  public String describe(String entry) {
    for (var item : all().toList()) {
      if (item instanceof PlanItem.Block block && block.facts().containsKey(PlanItem.Block.LIBRARY)) {
        if (block.kind() == PlanItem.Block.Kind.LOOP && entry.startsWith(block.title() + ": ")) {
          return "nodes" + entry.substring(block.title().length());
        }
        if (block.kind() == PlanItem.Block.Kind.SCOPE && entry.equals("with " + block.title())) {
          return "with " + block.facts().getOrDefault(PlanItem.Block.TEXT, "a temporary setting");
        }
      }
    }
    return entry.lines().findFirst().orElse("").replaceFirst("^(\\S+: )# ", "$1");
  }

  /** All items, each before those inside of it. */
  public Stream<PlanItem> all() {
    return items.stream().flatMap(PlanItem::all);
  }
}
