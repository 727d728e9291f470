package dev.upg.cli.running;

import dev.upg.language.diagnostic.Names;
import dev.upg.run.clock.TimeText;
import dev.upg.run.journal.RunStore;
import dev.upg.run.session.Estimate;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;

/**
 * A plan's estimate and what it rests on, for people and for programs.
 *
 * @param isNews false if no earlier run gives one, which only {@code -v} explains
 */
record EstimateText(List<String> lines, Optional<JsonNode> json, boolean isNews) {
  private static final String LABEL = "estimate     ";
  private static final String MORE = " ".repeat(LABEL.length());

  static EstimateText unknown(String why) {
    return new EstimateText(List.of(LABEL + "unknown: " + why), Optional.empty(), true);
  }

  private static EstimateText none(String why) {
    return new EstimateText(List.of(LABEL + "none: " + why), Optional.empty(), false);
  }

  static EstimateText of(Estimate estimate, RunStore store) {
    if (estimate.time().isEmpty()) {
      return none(estimate.unlike().isEmpty()
          ? "no successful run of this playbook " + store.cluster().map(name -> "on cluster " + name)
              .orElse(
                  "on these nodes " + (store.isShared() ? "in the store, without `--cluster`" : "in this directory"))
              + (estimate.isLimited() ? ", among the latest " + Estimate.SEARCHED : "")
          : "run " + estimate.unlike().getFirst() + " did other work, or was interrupted in it");
    }
    int count = estimate.samples().size();
    var lines = new ArrayList<>(List.of(LABEL + "about " + rounded(estimate.time().get())
        + (count == 1 ? "" : ", the median of " + count + " runs") + ", without pauses and questions"));
    var json = JsonNodeFactory.instance.objectNode().put("durationMs", estimate.time().get().toMillis());
    for (var sample : estimate.samples()) {
      lines.add(MORE + (count == 1 ? "" : rounded(sample.time()) + " ") + "from run " + sample.run()
          + (sample.timed() == sample.planned()
              ? ""
              : ", scaled from " + sample.timed() + " to " + sample.planned()
                  + (sample.planned() == 1 ? " node" : " nodes"))
          + (sample.changed().isEmpty() ? "" : "; changed since: " + Names.of(sample.changed())));
      sample.changed().forEach(
          json.withArray("runs").addObject().put("run", sample.run()).put("durationMs", sample.time().toMillis())
              .put("timedNodes", sample.timed()).put("plannedNodes", sample.planned()).putArray("changed")::add);
    }
    return new EstimateText(lines, Optional.of(json), true);
  }

  /** More digits would claim more than is known. */
  private static String rounded(Duration time) {
    long unit = time.toMinutes() >= 10 ? 60 : time.toMinutes() >= 1 ? 10 : 1;
    return TimeText.whole(Duration.ofSeconds(Math.max(1, Math.round(time.toMillis() / 1000.0 / unit)) * unit));
  }
}
