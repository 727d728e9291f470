package dev.upg.rehearse.report;

import dev.upg.language.diagnostic.Cells;
import dev.upg.rehearse.Disaster;
import dev.upg.rehearse.RehearsalListener;
import dev.upg.rehearse.RehearsalRequest;
import dev.upg.rehearse.TrialResult;
import dev.upg.run.clock.TimeText;
import dev.upg.show.report.RunReport;
import dev.upg.show.view.Screen;
import java.io.PrintWriter;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.function.Supplier;

/** One line that a terminal rewrites in place. A log gets it after the first disaster, then twice a minute. */
public final class RehearsalProgress implements RehearsalListener, AutoCloseable {
  private static final Duration LOG_INTERVAL = Duration.ofSeconds(30);
  /** After this long without a result, the wait matters more than the estimate. */
  private static final Duration STALLED = Duration.ofSeconds(5);
  private static final String ERASE_LINE = "\r\u001b[K";

  private final PrintWriter out;
  private final Screen screen;
  private final Supplier<Instant> time;
  private final RehearsalRequest.Selection selection;
  private final Instant start;
  private final Set<String> notes = new HashSet<>();
  private Instant logged;
  private OptionalInt planned = OptionalInt.empty();
  private Optional<Instant> end = Optional.empty();
  private Optional<String> waiting = Optional.empty();
  private Instant lastResult;
  private int done;
  private int failed;
  private boolean closed;

  public RehearsalProgress(PrintWriter out, Screen screen, Supplier<Instant> time,
      RehearsalRequest.Selection selection) {
    this.out = out;
    this.screen = screen;
    this.time = time;
    this.selection = selection;
    this.start = time.get();
    this.logged = start;
    this.lastResult = start;
  }

  /** Prints a line only once, because every cluster reports the same steps when it starts. */
  public synchronized void note(String text) {
    if (notes.add(text)) {
      print(Cells.visible(text) + "\n");
    }
  }

  @Override
  public synchronized void planned(String cluster, TrialResult undisturbed, List<Disaster> selected, int available) {
    planned = OptionalInt.of(selected.size());
    note("The undisturbed run passed in " + TimeText.of(undisturbed.took()) + " (" + cluster + ").");
    if (!selected.isEmpty()) {
      note("Trying " + RunReport.count(selected.size(), "disaster")
          + selection.time().map(limit -> " for up to " + TimeText.of(limit)).orElse("") + " (" + selection.order()
          + ").");
    }
  }

  @Override
  public synchronized void finished(TrialResult trial, Duration remaining) {
    done++;
    lastResult = time.get();
    failed += trial.violations().isEmpty() ? 0 : 1;
    end = Optional.of(time.get().plus(remaining));
    if (done == 1 && planned.orElse(0) > 1) {
      logged = Instant.MIN;
    }
    tick();
  }

  @Override
  public synchronized void waiting(Optional<String> what) {
    waiting = what;
  }

  public synchronized void tick() {
    var now = time.get();
    if (screen.live()) {
      print(Cells.cut(status(now), screen.width().getAsInt() - 1, ""));
    } else if (!now.isBefore(logged.plus(LOG_INTERVAL))) {
      logged = now;
      print(status(now) + "\n");
    }
  }

  private String status(Instant now) {
    var elapsed = "[" + TimeText.whole(Duration.between(start, now)) + "] ";
    var wait = waiting.map(what -> "; " + Cells.oneLine(what)).orElse("");
    if (planned.isEmpty()) {
      return elapsed + "undisturbed run" + wait;
    }
    var counts = elapsed + done + " of " + planned.getAsInt() + " done, " + failed + " failed";
    var full = counts + end.filter(now::isBefore)
        .map(at -> ", about " + TimeText.whole(Duration.between(now, at)) + " left").orElse("") + wait;
    boolean fits = !screen.live() || Cells.width(full) < screen.width().getAsInt();
    return fits || wait.isEmpty() || now.isBefore(lastResult.plus(STALLED)) ? full : counts + wait;
  }

  private void print(String text) {
    if (!closed) {
      out.print((screen.live() ? ERASE_LINE : "") + text);
      out.flush();
    }
  }

  @Override
  public synchronized void close() {
    print(notes.isEmpty() ? "" : "\n");
    closed = true;
  }
}
