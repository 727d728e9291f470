package dev.upg.cli.running;

import dev.upg.run.plan.Plan;
import dev.upg.show.view.PlanText;
import dev.upg.show.view.Screen;
import java.io.PrintWriter;
import java.util.List;
import java.util.function.Supplier;

/** Prints the lines of a plan as they become known. The output is the same as if it were printed at the end. */
final class PlanPrinter {
  /** Each update lays out the plan from its start, so the next one waits this many times as long as that took. */
  private static final int IDLE = 10;

  private final PrintWriter out;
  private final Screen screen;
  private final boolean whole;
  private int printed;
  private long nextUpdate = System.nanoTime();

  PlanPrinter(PrintWriter out, Screen screen, boolean whole) {
    this.out = out;
    this.screen = screen;
    this.whole = whole;
  }

  void update(Supplier<Plan> beginning) {
    long start = System.nanoTime();
    if (start - nextUpdate < 0) {
      return;
    }
    var lines = PlanText.firstLines(beginning.get(), screen, whole);
    nextUpdate = start + IDLE * (System.nanoTime() - start);
    print(lines);
  }

  void finish(Plan plan) {
    print(PlanText.lines(plan, screen, whole));
  }

  private void print(List<String> lines) {
    for (; printed < lines.size(); printed++) {
      out.println(lines.get(printed));
    }
    out.flush();
  }
}
