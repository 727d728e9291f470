package dev.upg.clusters.dolphindb;

import com.google.auto.service.AutoService;
import dev.upg.practice.PracticeDatabase;
import dev.upg.practice.PracticeFault;
import dev.upg.practice.PracticeOptions;
import dev.upg.practice.PracticePlan;
import java.util.List;

/** Offers the practice cluster of DolphinDB. */
@AutoService(PracticeDatabase.class)
public final class DolphindbDatabase implements PracticeDatabase {
  @Override
  public String name() {
    return "dolphindb";
  }

  @Override
  public List<PracticeFault> faults() {
    return Fault.ALL.help();
  }

  @Override
  public PracticePlan plan(PracticeOptions options) {
    var layout = DolphindbLayout.of(options.shape());
    Fault.ALL.parse(options.faults(), layout);
    return () -> new DolphindbPractice(layout, options);
  }
}
