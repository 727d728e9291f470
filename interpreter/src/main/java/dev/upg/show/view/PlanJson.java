package dev.upg.show.view;

import dev.upg.run.plan.PlanItem;
import dev.upg.run.plan.PlanItem.Block;
import dev.upg.run.plan.PlanItem.Remark;
import java.util.List;
import java.util.Locale;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The items of a plan as a JSON array, in the order of the run:
 *
 * <pre>
 * change  {item, node, text, user, directory, stdin, timeoutMillis, knownAfter}
 * wait    {item, condition, text, times, everyMillis, timeoutMillis, values, holds, nudges, knownAfter}
 * remark  {item, kind, text, knownAfter}   kind: holds, check, ask, pause, say, version, found, diff, warning or unknown
 * block   {item, kind, title, facts, items, knownAfter}   kind: loop, node, step, scope, enter, leave, guard, if, else, each or ensure
 * </pre>
 *
 * {@code knownAfter} is left out where what stands here is certain; otherwise it is as of now, and certain after that change.
 */
public final class PlanJson {
  private PlanJson() {}

  public static void add(ArrayNode list, List<PlanItem> items) {
    for (var item : items) {
      if (item instanceof Remark remark && remark.kind() == Remark.Kind.HOOK) {
        continue;
      }
      var json = list.addObject();
      switch (item) {
        case PlanItem.Change change -> change(json, change);
        case PlanItem.Wait wait -> wait(json, wait);
        case Remark remark -> json.put("item", "remark").put("kind", word(remark.kind())).put("text", remark.text());
        case Block block -> {
          json.put("item", "block").put("kind", word(block.kind())).put("title", block.title());
          var facts = json.putObject("facts");
          block.facts().forEach(facts::put);
          facts.remove(Block.READY_MADE);
          add(json.putArray("items"), block.items());
        }
      }
      item.since().ifPresent(change -> json.put("knownAfter", change));
    }
  }

  private static void change(ObjectNode json, PlanItem.Change change) {
    json.put("item", "change").put("node", change.node()).put("text", change.text());
    change.user().ifPresent(user -> json.put("user", user));
    change.directory().ifPresent(directory -> json.put("directory", directory));
    change.stdin().ifPresent(stdin -> json.put("stdin", stdin));
    json.put("timeoutMillis", change.timeout().toMillis());
    change.retry().ifPresent(retry -> json.put("retry", retry));
  }

  private static void wait(ObjectNode json, PlanItem.Wait wait) {
    json.put("item", "wait").put("condition", wait.condition());
    if (!wait.text().isEmpty()) {
      json.put("text", wait.text());
    }
    json.put("times", wait.times()).put("everyMillis", wait.every().toMillis())
        .put("timeoutMillis", wait.timeout().toMillis());
    wait.values().forEach(json.putObject("values")::put);
    wait.holds().ifPresent(holds -> json.put("holds", holds));
    add(json.putArray("nudges"), wait.nudges());
  }

  private static String word(Enum<?> kind) {
    return kind.name().toLowerCase(Locale.ROOT);
  }
}
