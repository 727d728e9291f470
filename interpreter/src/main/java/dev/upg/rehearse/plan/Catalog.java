package dev.upg.rehearse.plan;

import dev.upg.language.source.Span;
import dev.upg.practice.ClusterControl;
import dev.upg.practice.ClusterControl.Feature;
import dev.upg.practice.PracticeException;
import dev.upg.rehearse.Disaster;
import dev.upg.rehearse.Disaster.Kind;
import dev.upg.rehearse.RehearsalRequest;
import dev.upg.run.journal.Place;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** All disasters for one playbook on one cluster. */
public final class Catalog {
  /** A run with repeated strikes hits every fourth point, so four such runs cover them all. */
  private static final int STRIDE = 4;
  private static final int RANDOM_RUNS = 5;
  private static final int RANDOM_STRIKES = 12;

  /** A run with repeated strikes costs several others, so its kind gets fewer turns. */
  private static final int REPEATED_COST = 8;

  /** Each kind is tried once at each statement of the playbook, then once at each statement of the functions that it calls, then everywhere else. */
  private enum Round {
    PLAYBOOK, FUNCTIONS, REST
  }

  /** Within a round and a kind, these are tried in order. */
  private enum Priority { TAKEDOWN, CHANGE, OTHER }

  private record Target(Place place, Priority priority) {}

  private final Baseline baseline;
  private final ClusterControl cluster;
  private final SourceMap sources;
  private final boolean hasRollback;
  private final Map<Scenario, Target> scenarios = new LinkedHashMap<>();

  /**
   * @param peers whether two nodes share a group
   * @param hasRollback whether the playbook names one
   * @param openings those of the undisturbed run
   */
  public Catalog(Baseline baseline, ClusterControl cluster, SourceMap sources, BiPredicate<String, String> peers,
      boolean hasRollback, List<Opening> openings) {
    this.hasRollback = hasRollback;
    this.baseline = baseline;
    this.cluster = cluster;
    this.sources = sources;
    baseline.points().forEach(this::addStrikes);
    var underWay = baseline.points().stream().dropWhile(point -> point.type() != Point.Type.INTENT).toList();
    Predicate<Point> isPlaced = point -> point.type().isEntry() && !point.place().equals(Place.ROOT);
    underWay.stream().filter(isPlaced).forEach(this::addDrifts);
    if (cluster.features().contains(Feature.LEADERS)) {
      underWay.stream().filter(isPlaced.or(point -> point.type() == Point.Type.CHANGE))
          .forEach(point -> add(Kind.LEADER, point, point.type().isEntry() ? Strike.KILL_AFTER : Strike.FAIL,
              ", and the leader moves before the resume", Optional.of(new Scenario.LeaderMoves())));
    }
    var seen = new HashSet<String>();
    baseline.takedowns().stream().filter(takedown -> seen.add(takedown.node()))
        .forEach(takedown -> addServerEvents(takedown, peers));
    if (baseline.isOneAtATime()) {
      openings.forEach(opening -> addBeforeStop(opening, peers));
    }
    addRepeated(Kind.KILLS, "upg is killed", List.of(Strike.KILL_BEFORE, Strike.KILL_AFTER, Strike.KILL_DURING));
    addRepeated(Kind.DROPS, "the connection drops", List.of(Strike.DROP_BEFORE, Strike.DROP_DURING, Strike.DROP_AFTER));
    addKillsWithDrops();
  }

  public List<Disaster> disasters() {
    return scenarios.keySet().stream().map(Scenario::disaster).toList();
  }

  /** The statements that have a disaster, and the changes that the undisturbed run didn't reach. */
  public List<Span> statements() {
    return Stream.concat(disasters().stream().flatMap(disaster -> disaster.path().stream()), sources.changes())
        .distinct()
        .sorted(Comparator.comparing((Span at) -> at.file().name()).thenComparingInt(Span::start)).toList();
  }

  public List<Scenario> select(RehearsalRequest.Selection selection) throws PracticeException {
    for (var name : selection.only()) {
      if (Stream.of(Kind.values()).map(Kind::id).noneMatch(name::equals)
          && scenarios.keySet().stream().noneMatch(one -> matches(one, name))) {
        throw new PracticeException("This playbook has no disaster `" + name + "`",
            "IDs can change when the playbook does. Use an ID from a new rehearsal, or a kind:\n"
                + Stream.of(Kind.values()).map(Kind::id).collect(Collectors.joining(", ")) + ".");
      }
    }
    var chosen = scenarios.keySet().stream()
        .filter(one -> selection.only().isEmpty() || selection.only().stream().anyMatch(name -> matches(one, name)))
        .sorted(Comparator.<Scenario, Priority>comparing(one -> scenarios.get(one).priority()).thenComparingLong(
            one -> new SplittableRandom(selection.seed() ^ (long) one.disaster().id().hashCode() << Integer.SIZE)
                .nextLong()))
        .toList();
    var seen = new HashSet<List<Object>>();
    var rounds = new EnumMap<Round, List<Scenario>>(Round.class);
    for (var one : chosen) {
      var kind = one.disaster().kind();
      boolean first = seen.add(List.of(kind, one.disaster().path()));
      boolean firstInFunction = seen.add(List.of(kind, scenarios.get(one).place().pattern()));
      rounds.computeIfAbsent(first ? Round.PLAYBOOK : firstInFunction ? Round.FUNCTIONS : Round.REST,
          round -> new ArrayList<>()).add(one);
    }
    var order = rounds.values().stream().flatMap(Catalog::inTurns).toList();
    return Stream.concat(order.stream(), order.stream()).skip(selection.skip() % Math.max(1, order.size()))
        .limit(Math.min(order.size(), selection.points().orElse(Integer.MAX_VALUE))).toList();
  }

  /** The kinds take turns, so that even a short rehearsal tries each of them. */
  private static Stream<Scenario> inTurns(List<Scenario> round) {
    var turns = new EnumMap<Kind, Integer>(Kind.class);
    var turn = new IdentityHashMap<Scenario, Integer>();
    for (var one : round) {
      var kind = one.disaster().kind();
      turn.put(one, turns.getOrDefault(kind, 0));
      turns.merge(kind, kind.isRepeated() ? REPEATED_COST : 1, Integer::sum);
    }
    return round.stream()
        .sorted(Comparator.<Scenario, Integer>comparing(turn::get).thenComparing(one -> one.disaster().kind()));
  }

  private static boolean matches(Scenario scenario, String name) {
    return (scenario.disaster().id() + ":").startsWith(name.endsWith(":") ? name : name + ":");
  }

  private static List<Strike> strikes(Point point) {
    return switch (point.type()) {
      case INTENT, RESULT, ENTRY -> List.of(Strike.KILL_BEFORE, Strike.KILL_AFTER);
      case CHANGE -> List.of(Strike.KILL_DURING, Strike.DROP_BEFORE, Strike.DROP_DURING, Strike.DROP_AFTER, Strike.FAIL,
          Strike.HANG, Strike.REBOOT, Strike.DIE);
      case PROBE -> List.of(Strike.DROP_AFTER, Strike.FAIL, Strike.HANG, Strike.DIE);
      case CALL -> List.of(Strike.FAIL);
      case INTERNAL -> List.of(Strike.DROP_BEFORE, Strike.DROP_AFTER);
    };
  }

  private void addStrikes(Point point) {
    for (var strike : strikes(point)) {
      var kind = strike.kind;
      if (kind != Kind.REBOOT && kind != Kind.DEAD || cluster.features().contains(Feature.CRASHES)) {
        add(kind, point, strike, kind == Kind.KILL ? ", then the run is resumed" : "", Optional.empty());
      }
      if (strike == Strike.KILL_AFTER || strike == Strike.KILL_DURING) {
        add(Kind.ABORT, point, strike, ", then the run is aborted", Optional.empty());
      }
      if (hasRollback
          && (strike == Strike.KILL_DURING || (strike == Strike.KILL_AFTER && point.type() == Point.Type.RESULT))) {
        add(Kind.ROLLBACK, point, strike, ", then the run is rolled back", Optional.empty());
      }
    }
  }

  /** Each change hits one server at each point: all combinations would outnumber the other disasters many times over. */
  private void addDrifts(Point point) {
    if (!cluster.features().contains(Feature.CRASHES)) {
      return;
    }
    for (var change : Scenario.Drift.Change.values()) {
      var servers = baseline.restarted().stream().sorted().filter(server -> switch (change) {
        case CRASH, RESTART -> true;
        case START ->
          point.type() == Point.Type.RESULT
              && point.place().itemNames().anyMatch(name -> name.equals(cluster.nodes().get(server)));
        case UPGRADE, DOWNGRADE -> cluster.features().contains(Feature.INSTALLS);
      }).toList();
      if (!servers.isEmpty()) {
        var drift = new Scenario.Drift(change,
            servers.get(new SplittableRandom((point.name() + change).hashCode()).nextInt(servers.size())));
        add(Kind.DRIFT, point, Strike.KILL_AFTER, ", and " + drift.text() + " before the resume", Optional.of(drift));
      }
    }
  }

  private void add(Kind kind, Point point, Strike strike, String then, Optional<Scenario.ServerEvent> event) {
    var digest = UUID.nameUUIDFromBytes((point.name() + strike + then).getBytes(StandardCharsets.UTF_8)).toString()
        .substring(0, 8);
    boolean takesDown = baseline.takedowns().stream().anyMatch(takedown -> takedown.by().key().equals(point.place()));
    var priority = switch (point.type()) {
      case INTENT, RESULT, CHANGE -> takesDown ? Priority.TAKEDOWN : Priority.CHANGE;
      default -> Priority.OTHER;
    };
    int line = sources.statements(point.place()).stream().findFirst().map(Span::line).orElse(0);
    scenarios.put(new Scenario(disaster(kind, line + ":" + digest,
        strike.at(point) + then, point.place()), () -> onceAt(List.of(point), strike), event),
        new Target(point.place(), priority));
  }

  private void addServerEvents(Takedown takedown, BiPredicate<String, String> peers) {
    var place = takedown.by().key();
    cluster.nodes().forEach((server, node) -> {
      if (node.equals(takedown.node()) && baseline.restarted().contains(server)) {
        for (var name : cluster.faults(server)) {
          var fault = new Scenario.Fault(name, server);
          add(switch (name) {
            case ClusterControl.NEVER_STARTS -> disaster(Kind.NEVER_STARTS, server, server + " doesn't start", place);
            case ClusterControl.SLOW -> disaster(Kind.SLOW, server, server + " is slow to recover", place);
            default -> disaster(Kind.FAULT, name + ":" + server, server + " has the fault `" + name + "`", place);
          }, place, fault);
          if (hasRollback && name.equals(ClusterControl.NEVER_STARTS)) {
            add(disaster(Kind.ROLLBACK, "never-starts:" + server,
                server + " doesn't start, then the run is rolled back", place), place, fault);
          }
        }
      } else if (!node.equals(takedown.node()) && !takedown.others().contains(node) && peers.test(node, takedown.node())
          && cluster.features().contains(Feature.CRASHES)) {
        add(disaster(Kind.CRASH, server + ":" + takedown.node(),
            server + " crashes while " + takedown.node() + " is down", place),
            place, new Scenario.Crash(server, takedown.node()));
      }
    });
  }

  private void add(Disaster disaster, Place place, Scenario.ServerEvent event) {
    // A gate that passes too early does the most harm when another node follows.
    boolean last = baseline.takedowns().getLast().node().equals(cluster.nodes().get(event.server()));
    scenarios.put(new Scenario(disaster, () -> Scenario.Schedule.NEVER, Optional.of(event)),
        new Target(place, last ? Priority.CHANGE : Priority.TAKEDOWN));
  }

  private void addBeforeStop(Opening opening, BiPredicate<String, String> peers) {
    var features = cluster.features();
    cluster.nodes().forEach((server, node) -> {
      boolean isOwn = node.equals(opening.node());
      if (isOwn && features.contains(Feature.ELECTIONS)) {
        add(Kind.ELECTION, server, new Scenario.Election(server, opening));
      } else if (!isOwn && features.contains(Feature.FREEZES) && peers.test(node, opening.node())) {
        add(Kind.FREEZE, server + ":" + opening.node(), new Scenario.Freeze(server, opening));
      }
    });
  }

  private void add(Kind kind, String servers, Scenario.BeforeStop event) {
    var opening = event.opening();
    var kills = opening.name().equals(Opening.RESUME) ? firstIntent(opening.stop()) : List.<Point>of();
    var disaster = disaster(kind, servers + ":" + opening.name(), event.text() + " " + opening.text(), opening.stop());
    // The last node is usually the leader already.
    boolean last = baseline.takedowns().getLast().node().equals(opening.node());
    scenarios.put(new Scenario(disaster, () -> onceAt(kills, Strike.KILL_BEFORE), Optional.of(event)),
        new Target(opening.stop(), last && kind == Kind.ELECTION ? Priority.CHANGE : Priority.TAKEDOWN));
  }

  private List<Point> firstIntent(Place change) {
    return baseline.points().stream().filter(point -> point.type() == Point.Type.INTENT && point.place().equals(change))
        .limit(1).toList();
  }

  private void addRepeated(Kind kind, String what, List<Strike> strikes) {
    for (var strike : strikes) {
      var when = strike.name().substring(strike.name().indexOf('_') + 1).toLowerCase(Locale.ROOT);
      shares(strike).forEach((share, points) -> {
        var things = points.getFirst().type().isEntry() ? " journal entries" : " commands";
        addEverywhere(kind, when + "-" + share, what + " " + when + " one in " + STRIDE + things,
            () -> onceAt(points, strike));
      });
    }
    IntStream.rangeClosed(1, RANDOM_RUNS).forEach(number -> addEverywhere(kind, "random-" + number,
        what + " at random points, also during recovery", () -> atRandom(number, strikes)));
  }

  private void addEverywhere(Kind kind, String name, String description, Supplier<Scenario.Schedule> schedule) {
    scenarios.put(new Scenario(disaster(kind, name, description, Place.ROOT), schedule, Optional.empty()),
        new Target(Place.ROOT, Priority.OTHER));
  }

  /** Recovery from one disaster must survive another. */
  private void addKillsWithDrops() {
    var changes = baseline.points().stream().filter(point -> point.type() == Point.Type.CHANGE).toList();
    shares(Strike.KILL_AFTER).forEach((share, entries) -> addEverywhere(Kind.KILLS, "with-drops:" + share,
        "upg is killed at one in " + STRIDE + " journal entries, and the connection drops at every change", () -> {
          var kills = onceAt(entries, share % 2 == 0 ? Strike.KILL_BEFORE : Strike.KILL_AFTER);
          var drops = onceAt(changes, share <= STRIDE / 2 ? Strike.DROP_BEFORE : Strike.DROP_AFTER);
          return point -> kills.at(point).or(() -> drops.at(point));
        }));
  }

  /** Deals out the points that can have this strike to runs numbered from 1. */
  private Map<Integer, List<Point>> shares(Strike strike) {
    return baseline.points().stream().filter(point -> strikes(point).contains(strike))
        .collect(Collectors.groupingBy(point -> new SplittableRandom(point.name().hashCode()).nextInt(STRIDE) + 1));
  }

  private static Scenario.Schedule onceAt(List<Point> points, Strike strike) {
    var left = points.stream().map(Point::name).collect(Collectors.toCollection(HashSet::new));
    return point -> left.remove(point.name()) ? Optional.of(strike) : Optional.empty();
  }

  /** The name of a point decides, so extra polls don't shift the strikes. */
  private Scenario.Schedule atRandom(int number, List<Strike> wanted) {
    int odds = Math.max(2 * STRIDE, Integer.highestOneBit(baseline.entries().size() / RANDOM_STRIKES));
    var struck = new HashSet<String>();
    return point -> {
      var possible = strikes(point).stream().filter(wanted::contains).toList();
      var random = new SplittableRandom((number + point.name()).hashCode());
      return !possible.isEmpty() && random.nextInt(odds) == 0 && struck.size() < RANDOM_STRIKES
          && struck.add(point.name())
              ? Optional.of(possible.get(random.nextInt(possible.size())))
              : Optional.empty();
    };
  }

  private Disaster disaster(Kind kind, String name, String description, Place place) {
    return new Disaster(kind.id() + ":" + name.replaceAll("[^\\w.:-]", "_"), kind, description,
        sources.statements(place));
  }
}
