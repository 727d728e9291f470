package dev.upg.cli.options;

import dev.upg.cli.terminal.InvalidArguments;
import dev.upg.language.value.Quantities;
import dev.upg.rehearse.Disaster;
import dev.upg.rehearse.RehearsalRequest.Selection;
import java.time.Duration;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.Stream;
import picocli.CommandLine.Option;

/** The options of {@code upg rehearse} that select disasters. */
public final class DisasterArguments {
  private static final Duration DEFAULT_TIME = Duration.ofMinutes(5);
  private static final Duration MAX_TIME = Duration.ofDays(365);

  @Option(names = "--for", paramLabel = "DURATION", description = "Start disasters for this long (default: 5m, or no "
      + "limit with --points or --only).")
  private Optional<String> time = Optional.empty();

  @Option(names = "--points", paramLabel = "N|all", description = "Try this many disasters, or all of them.")
  private Optional<String> points = Optional.empty();

  @Option(names = "--seed", paramLabel = "N", description = "The same seed picks the same disasters (default: random).")
  private Optional<Long> seed = Optional.empty();

  @Option(names = "--skip", paramLabel = "N", description = "With --seed: start after the first N disasters, to "
      + "continue an earlier rehearsal.")
  private long skip;

  @Option(names = "--only", paramLabel = "ID[,ID...]", completionCandidates = Kinds.class, description = "Try only the "
      + "disasters with these IDs, or of these kinds: ${COMPLETION-CANDIDATES}.")
  private List<String> only = List.of();

  static final class Kinds implements Iterable<String> {
    @Override
    public Iterator<String> iterator() {
      return Stream.of(Disaster.Kind.values()).map(Disaster.Kind::id).iterator();
    }
  }

  public Selection selection() {
    var ids = only.stream().flatMap(text -> Stream.of(text.split(",", -1))).map(String::strip).toList();
    if (ids.contains("")) {
      throw new InvalidArguments("`--only` has an empty ID; `--list` lists the IDs");
    }
    if (!points.orElse("all").matches("all|[0-9]{1,9}")) {
      throw new InvalidArguments(
          "Invalid value for `--points`: expected a count or `all`, found `" + points.get() + "`");
    }
    if (skip < 0 || skip > 0 && seed.isEmpty()) {
      throw new InvalidArguments(
          "`--skip` needs a count of 0 or more, and the `--seed` of the rehearsal that it continues");
    }
    var limit = time.map(text -> Quantities.duration(text)
        .filter(duration -> duration.isPositive() && duration.compareTo(MAX_TIME) <= 0)
        .orElseThrow(() -> new InvalidArguments(
            "Invalid value for `--for`: expected a duration such as 90s, 5m or 1h30m, found `" + text + "`")));
    return new Selection(seed.orElseGet(() -> ThreadLocalRandom.current().nextLong(100_000)), skip, ids,
        points.stream().filter(text -> !text.equals("all")).mapToInt(Integer::parseInt).findFirst(),
        limit.isEmpty() && points.isEmpty() && ids.isEmpty() ? Optional.of(DEFAULT_TIME) : limit);
  }
}
