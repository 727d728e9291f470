package dev.upg.clusters.openmldb;

import com.google.auto.service.AutoService;
import dev.upg.practice.PracticeDatabase;
import dev.upg.practice.PracticeFault;
import dev.upg.practice.PracticeOptions;
import dev.upg.practice.PracticePlan;
import java.util.List;

/** Offers the practice cluster of OpenMLDB. */
@AutoService(PracticeDatabase.class)
public final class OpenmldbDatabase implements PracticeDatabase {
  @Override
  public String name() {
    return "openmldb";
  }

  @Override
  public List<PracticeFault> faults() {
    return Fault.ALL.help();
  }

  @Override
  public PracticePlan plan(PracticeOptions options) {
    var layout = OpenmldbLayout.of(options.shape());
    Fault.ALL.parse(options.faults(), layout);
    return () -> new OpenmldbPractice(layout, options);
  }
}
