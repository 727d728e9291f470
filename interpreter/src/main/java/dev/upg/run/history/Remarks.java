package dev.upg.run.history;

import dev.upg.run.event.RunEvent;
import dev.upg.run.journal.Entry;
import dev.upg.run.journal.Moment;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** What the playbook has recorded for the summary, in any process of the run. */
final class Remarks {
  final List<RunEvent.Remarked> remarks = new ArrayList<>();
  final Map<String, RunEvent.Measured> longest = new LinkedHashMap<>();

  void apply(Entry entry) {
    if (entry instanceof Moment.Remark(var at, var title, var text)) {
      remarks.add(new RunEvent.Remarked(at, title, text));
    } else if (entry instanceof Moment.Measured(var at, var title, var where, var took, var detail)) {
      var shown = "longest " + title + detail.map(text -> " (" + text + ")").orElse("");
      longest.merge(title,
          new RunEvent.Measured(at, "longest-" + title.replace(' ', '-'), shown, took, Map.of(where, took)),
          (known, next) -> known.total().compareTo(took) < 0 ? next : known);
    }
  }
}
