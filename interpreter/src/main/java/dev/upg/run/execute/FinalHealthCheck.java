package dev.upg.run.execute;

import dev.upg.language.source.Lines;
import dev.upg.language.value.Show;
import dev.upg.run.effect.Failure;
import dev.upg.run.effect.RunServices;
import dev.upg.run.effect.Stopped;
import dev.upg.run.eval.Evaluator;
import dev.upg.run.eval.Watch;
import dev.upg.run.event.EventListener;
import dev.upg.run.event.RunEvent;
import dev.upg.run.journal.Entry;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * Asks the health check of a run again when the run has failed: whoever goes to bed wants to know how the cluster is now, not how it was. It only looks,
 * and whatever it comes to, the run ends in time.
 */
final class FinalHealthCheck {
  private static final int AT_ONCE = 32;

  private final RunServices run;
  private final HealthGates.Gate gate;
  private final Duration limit;
  private final CompletableFuture<Answer> answer = new CompletableFuture<>();
  private boolean isOver;

  /** @param what of {@link Entry.Moment} */
  record Answer(String what, String text) {
    private static final String CANCELLED = "check cancelled";

    /** A machine that is gone doesn't answer, either. */
    boolean isAlarming() {
      return what.equals(Entry.Moment.UNHEALTHY) || what.equals(Entry.Moment.HEALTH_UNKNOWN) && !text.endsWith(
          CANCELLED);
    }
  }

  /** @param limit by this machine's clock */
  FinalHealthCheck(RunServices run, HealthGates.Gate gate, Duration limit) {
    this.run = run;
    this.gate = gate;
    this.limit = limit;
  }

  /**
   * Asks them side by side.
   *
   * @param looks at one node each
   * @return by node, what doesn't hold any more, or can't be asked; without those for which there was no time
   */
  static Map<String, String> failing(List<FinalHealthCheck> looks, Duration limit) {
    var failing = new LinkedHashMap<String, String>();
    try (var threads = Executors.newFixedThreadPool(AT_ONCE, Thread.ofVirtual().factory())) {
      var answers = threads.invokeAll(looks.stream().<Callable<Answer>>map(look -> look::ask).toList(),
          limit.toMillis(),
          TimeUnit.MILLISECONDS);
      for (int i = 0; i < answers.size(); i++) {
        if (answers.get(i).state() == Future.State.SUCCESS && answers.get(i).resultNow().isAlarming()) {
          failing.put(looks.get(i).gate.frame().node().orElseThrow(), answers.get(i).resultNow().text());
        }
      }
    } catch (InterruptedException stopped) {
      Thread.currentThread().interrupt();
    }
    return failing;
  }

  private String condition() {
    var written = Lines.oneLine(gate.condition().span().text());
    return gate.scale() == HealthGates.Scale.NODE ? written + " on " + gate.frame().node().orElseThrow() : written;
  }

  /** Nobody wants to wait for it any more. From any thread. */
  void end() {
    answer.complete(unknown(Answer.CANCELLED));
  }

  Answer ask() {
    var asking = Thread.ofVirtual().name("upg-last-look").start(() -> {
      run.clock().atWork(1);
      try {
        answer.complete(look());
      } catch (Failure failure) {
        answer.complete(unknown(failure.getMessage()));
      } catch (Stopped stopped) {
        answer.complete(unknown("stopped"));
      } catch (RuntimeException | Error bug) {
        answer.complete(unknown("this is a bug in upg: " + bug));
      } finally {
        run.clock().atWork(-1);
      }
    });
    try {
      return answer.get(limit.toMillis(), TimeUnit.MILLISECONDS);
    } catch (TimeoutException e) {
      return unknown("timed out after " + Show.duration(limit));
    } catch (InterruptedException e) {
      return unknown("stopped");
    } catch (ExecutionException e) {
      throw new IllegalStateException(e);
    } finally {
      synchronized (this) {
        isOver = true;
      }
      asking.interrupt();
    }
  }

  private Answer look() {
    var context = Executor.readOnly(gate.frame().context().program(), run.afterwards(heard()));
    var frame = gate.frame().in(context).shield().unrecorded();
    var watch = Watch.of(gate.condition(), frame);
    if (Evaluator.truth(gate.condition(), watch.frame())) {
      return new Answer(Entry.Moment.HEALTHY, condition());
    }
    var values = watch.shown().entrySet().stream().filter(value -> !value.getValue().equals("false")).map(value -> value
        .getKey().equals(condition()) ? value.getValue() : value.getKey() + " is " + value.getValue()).toList();
    return new Answer(Entry.Moment.UNHEALTHY, condition() + (values.isEmpty() ? "" : ": " + String.join(", ", values)));
  }

  private Answer unknown(String why) {
    return new Answer(Entry.Moment.HEALTH_UNKNOWN, condition() + ": " + why);
  }

  /** What comes after the run's end is told to nobody. */
  private EventListener heard() {
    return event -> {
      synchronized (this) {
        if (!isOver && !(event instanceof RunEvent.Said)) {
          run.reporter().report(now -> event);
        }
      }
    };
  }
}
