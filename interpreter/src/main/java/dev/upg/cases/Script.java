package dev.upg.cases;

import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Picks the exchange for each request, and notes where the run departs from the exchanges. Thread-safe. */
public final class Script {
  private static final int SHOWN = 3;

  private final List<Expectation> expected;
  private final boolean parallel;
  private final int[] uses;
  private final Map<String, Integer> lastChange = new HashMap<>();
  private final Set<String> unexpected = new LinkedHashSet<>();

  /** With {@code parallel}, the order of changes is checked only within each node. */
  public Script(List<Expectation> expected, boolean parallel) {
    this.expected = List.copyOf(expected);
    this.parallel = parallel;
    this.uses = new int[expected.size()];
  }

  Response respond(Request request) {
    return next(request).map(Expectation::response).orElse(Response.UNLISTED);
  }

  public synchronized Optional<Expectation> next(Request request) {
    var own = matching(request.node(), request);
    var candidates = Stream.concat(own.stream(),
        matching("*", request).stream().filter(at -> own.isEmpty() || isAlways(at))).toList();
    if (candidates.isEmpty()) {
      unexpected.add("this " + (request.changes() ? "change" : "probe") + " is not in the test:\n" + request.exact());
      return Optional.empty();
    }
    int next = candidates.stream().filter(at -> isAlways(at) || uses[at] < expected.get(at).times()).findFirst()
        .orElse(candidates.getLast());
    var found = expected.get(next);
    uses[next]++;
    found.inapplicable(request).ifPresent(line -> unexpected.add("line " + line.number() + ": `" + line.word()
        + (line.word().equals("status")
            ? "` is only for HTTP; a command has `exit`"
            : "` is only for commands; HTTP has `status` and `out`")));
    if (request.changes() && !isAlways(next)) {
      var before = lastChange.put(parallel ? request.node() : "", next);
      if (uses[next] > found.times()) {
        unexpected.add(found.title() + " is used up, but another change matches it:\n" + request.exact());
      } else if (before != null && before > next) {
        unexpected.add("changes are out of order: " + expected.get(before).title() + " ran before " + found.title());
      }
    }
    return Optional.of(found);
  }

  private boolean isAlways(int at) {
    return expected.get(at).written().always();
  }

  private List<Integer> matching(String node, Request request) {
    return IntStream.range(0, uses.length)
        .filter(at -> expected.get(at).written().node().equals(node) && expected.get(at).matches().test(request))
        .boxed()
        .toList();
  }

  /** The first requests that weren't as listed. Later ones usually follow from them. */
  synchronized List<String> unexpected() {
    return unexpected.stream().limit(SHOWN).toList();
  }

  synchronized List<String> unused() {
    var all = IntStream.range(0, uses.length).filter(at -> uses[at] < expected.get(at).times())
        .mapToObj(at -> expected.get(at).title()
            + (uses[at] == 0
                ? " was never used"
                : " was used " + uses[at] + " of " + expected.get(at).times() + " times"))
        .toList();
    return all.size() <= SHOWN + 1
        ? all
        : Stream.concat(all.stream().limit(SHOWN), Stream.of((all.size() - SHOWN) + " more exchanges were not used up"))
            .toList();
  }
}
