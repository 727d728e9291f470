package dev.upg.clusters.pegasus;

import com.google.auto.service.AutoService;
import dev.upg.practice.PracticeDatabase;
import dev.upg.practice.PracticeFault;
import dev.upg.practice.PracticeOptions;
import dev.upg.practice.PracticePlan;
import java.util.List;

/** Offers the practice cluster of Apache Pegasus. */
@AutoService(PracticeDatabase.class)
public final class PegasusDatabase implements PracticeDatabase {
  @Override
  public String name() {
    return "pegasus";
  }

  @Override
  public List<PracticeFault> faults() {
    return Fault.ALL.help();
  }

  @Override
  public PracticePlan plan(PracticeOptions options) {
    var layout = PegasusLayout.of(options.shape());
    Fault.ALL.parse(options.faults(), layout);
    return () -> new PegasusPractice(layout, options);
  }
}
