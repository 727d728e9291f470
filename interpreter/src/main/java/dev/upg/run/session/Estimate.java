package dev.upg.run.session;

import dev.upg.language.library.Library;
import dev.upg.run.bind.Bound;
import dev.upg.run.history.RunTimes;
import dev.upg.run.journal.Entry;
import dev.upg.run.journal.JournalFile.Contents;
import dev.upg.run.journal.RunFiles;
import dev.upg.run.journal.RunStore;
import dev.upg.run.journal.StoreException;
import dev.upg.run.plan.Plan;
import dev.upg.run.plan.PlannedWork;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * How long a plan would take, going by the latest successful runs of the same playbook on the same cluster.
 *
 * @param samples the newest first; empty if there is no estimate
 * @param unlike the runs that did other work than is planned, or whose turns were all interrupted
 * @param isLimited whether there are older runs than those that were looked at
 */
public record Estimate(List<Sample> samples, List<String> unlike, boolean isLimited) {
  public static final int SEARCHED = 50;
  private static final int SAMPLES = 5;

  /**
   * What one run says about the plan.
   *
   * @param time of the plan at this run's pace
   * @param timed how many nodes have a turn in the run that counts
   * @param planned how many have one in the plan
   * @param changed the files and parameters that were different
   */
  public record Sample(String run, Duration time, long timed, int planned, List<String> changed) {}

  /** Reads the runs of a store. {@code facts} are those that a run of the plan would have. */
  public static Estimate of(Plan plan, Bound bound, Map<String, String> facts, RunStore store) throws IOException {
    var identity = RunIdentity.of(bound);
    var work = new PlannedWork(plan);
    var samples = new ArrayList<Sample>();
    var unlike = new ArrayList<String>();
    var runs = store.list("").stream().filter(run -> bound.program().isReadOnly() || !run.isReadOnly()).toList();
    for (var run : runs.subList(0, Math.min(runs.size(), SEARCHED))) {
      var journal = samples.size() < SAMPLES ? succeeded(run, bound.program().title()) : Optional.<Contents>empty();
      if (journal.isEmpty() || !isSamePlaybook(journal.get(), identity, facts)
          || !store.ofCluster(run).cluster().equals(store.cluster())
          || !isSameCluster(journal.get(), identity, facts, store)) {
        continue;
      }
      var times = new RunTimes(journal.get().entries());
      long timed = times.turns().values().stream().flatMap(loop -> loop.keySet().stream()).distinct().count();
      work.timeLike(times)
          .ifPresentOrElse(time -> samples.add(new Sample(run.name(), time, timed, work.nodes(times).size(),
              changed(journal.get().identity(), identity))), () -> unlike.add(run.name()));
    }
    return new Estimate(samples, unlike, runs.size() > SEARCHED);
  }

  /** The median. */
  public Optional<Duration> time() {
    var times = samples.stream().map(Sample::time).sorted().toList();
    return Optional.of(times.size()).filter(count -> count > 0)
        .map(count -> times.get(count / 2).plus(times.get((count - 1) / 2)).dividedBy(2));
  }

  private static Optional<Contents> succeeded(RunFiles run, String title) throws StoreException {
    if (run.summary().filter(known -> !known.state().equals("succeeded") || !known.title().equals(title)).isPresent()) {
      return Optional.empty();
    }
    try {
      return Optional.of(run.contents()).filter(journal -> title.equals(journal.opened().facts().get("title"))
          && journal.entries().stream()
              .anyMatch(entry -> entry instanceof Entry.Ended end && end.outcome().equals("succeeded")));
    } catch (StoreException e) {
      throw e;
    } catch (IOException unreadable) {
      return Optional.empty();
    }
  }

  /** Copies of a playbook often keep its title, so it must also have the same path or the same text. */
  private static boolean isSamePlaybook(Contents run, Map<String, String> identity, Map<String, String> facts) {
    var was = run.opened().facts().getOrDefault("playbook", "");
    var now = facts.getOrDefault("playbook", "");
    var text = run.identity().get(RunIdentity.FILE + was);
    return Path.of(was).normalize().equals(Path.of(now).normalize())
        || (text != null && text.equals(identity.get(RunIdentity.FILE + now)));
  }

  /** A name in a store says so. Otherwise most of its nodes must be here, with the same addresses and variables, and be reached in the same way. */
  private static boolean isSameCluster(Contents run, Map<String, String> identity, Map<String, String> facts,
      RunStore store) {
    var before = run.opened().facts();
    var nodes = RunIdentity.nodes(run.identity());
    long same = nodes.stream()
        .filter(node -> RunIdentity.node(run.identity(), node).equals(RunIdentity.node(identity, node))).count();
    return !before.containsKey("practice") && (store.cluster().isPresent()
        || ((nodes.isEmpty() || 2 * same > nodes.size())
            && Objects.equals(before.get("ssh-config"), facts.get("ssh-config"))));
  }

  private static List<String> changed(Map<String, String> before, Map<String, String> now) {
    // A parameter is there only if it was given.
    return Stream.concat(now.keySet().stream(), before.keySet().stream())
        .filter(name -> name.startsWith("parameter ")
            || (name.startsWith(RunIdentity.FILE) && before.containsKey(name) && now.containsKey(name)))
        .filter(name -> !Objects.equals(before.get(name), now.get(name)))
        .map(name -> name.startsWith(RunIdentity.FILE + Library.PREFIX) ? "the library" : name).distinct().toList();
  }
}
