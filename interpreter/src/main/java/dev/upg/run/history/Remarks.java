package dev.upg.run.history;

import dev.upg.run.event.RunEvent;
import dev.upg.run.journal.Entry;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** What the playbook has recorded for the summary, in any process of the run. The journal has them as notes, whose keys say all. */
public final class Remarks {
  private static final String REMARK = "remark";
  private static final String LONGEST = "longest";

  final List<RunEvent.Remarked> remarks = new ArrayList<>();
  final Map<String, RunEvent.Measured> longest = new LinkedHashMap<>();

  /** The key for {@code report.remark}. Both texts are one line. */
  public static String remarkNote(String title, String text) {
    return String.join("\n", REMARK, title, text);
  }

  /** The key for {@code report.longest}. */
  public static String longestNote(String title, String where, Duration took) {
    return String.join("\n", LONGEST, title, where, took.toString());
  }

  void apply(Entry entry) {
    if (entry instanceof Entry.Moment note && note.what() == Entry.Moment.Kind.NOTED) {
      var parts = note.text().split("\n", -1);
      if (parts[0].equals(REMARK)) {
        remarks.add(new RunEvent.Remarked(note.at(), parts[1], parts[2]));
      } else if (parts[0].equals(LONGEST)) {
        var took = Duration.parse(parts[3]);
        longest.merge(parts[1],
            new RunEvent.Measured(note.at(), "longest-" + parts[1].replace(' ', '-'), "longest " + parts[1], took,
                Map.of(parts[2], took)),
            (known, next) -> known.total().compareTo(took) < 0 ? next : known);
      }
    }
  }
}
