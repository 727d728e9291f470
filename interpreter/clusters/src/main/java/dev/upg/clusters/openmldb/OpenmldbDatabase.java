package dev.upg.clusters.openmldb;

import com.google.auto.service.AutoService;
import dev.upg.clusters.hosted.ActiveFaults;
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
    return ActiveFaults.told(Fault.class);
  }

  @Override
  public PracticePlan plan(PracticeOptions options) {
    var layout = OpenmldbLayout.of(options.shape());
    OpenmldbFaults.parse(options.faults());
    return () -> new OpenmldbPractice(layout, options);
  }
}
