package dev.upg.clusters.openmldb;

import dev.upg.clusters.hosted.ActiveFaults;
import dev.upg.clusters.hosted.Layout;
import dev.upg.clusters.hosted.Releases;
import dev.upg.clusters.openmldb.model.Build;
import dev.upg.clusters.openmldb.model.Component;
import dev.upg.clusters.openmldb.model.OpenmldbModel;
import dev.upg.clusters.openmldb.model.Role;
import dev.upg.practice.FreePorts;
import dev.upg.practice.PracticeShape;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/**
 * Which components there are: two nameservers, three tablets, an apiserver and a taskmanager on three hosts, several on one, each in a
 * work directory of its own. Components stand apart by port, as all are on loopback.
 */
public record OpenmldbLayout(Build from, Build to) implements Layout {
  static final String TITLE = "the practice OpenMLDB cluster";
  private static final Build USUAL = new Build("0.8.5", "00000000");
  /** Zeros stand for a commit that isn't known here. */
  private static final Releases<Build> RELEASES = new Releases<>(TITLE,
      List.of(new Build("0.6.9", "6e07cd75"), USUAL, new Build("0.9.2", "bfe5ba66"), new Build("0.9.3", "00000000")),
      build -> List.of(build.number()));
  /** {@code zk_root_path}. */
  static final String ROOT = "/openmldb";

  private static final int TABLETS = 3;
  private static final int FIRST_OP = 11;

  /** A component's place. */
  record Place(String name, Role role, String host) {}

  static final List<Place> PLACES = List.of(new Place("nameserver-1", Role.NAMESERVER, "host-1"),
      new Place("nameserver-2", Role.NAMESERVER, "host-2"), new Place("tablet-1", Role.TABLET, "host-1"),
      new Place("tablet-2", Role.TABLET, "host-2"), new Place("tablet-3", Role.TABLET, "host-3"),
      new Place("apiserver-1", Role.APISERVER, "host-2"), new Place("taskmanager-1", Role.TASKMANAGER, "host-2"));

  /**
   * The layout that is asked for.
   *
   * @throws IllegalArgumentException when there is no such release, or something that this cluster doesn't have; the message is
   *     for the user
   */
  public static OpenmldbLayout of(PracticeShape shape) {
    if (shape.nodes().filter(count -> count != TABLETS).isPresent()) {
      throw new IllegalArgumentException("`--practice-nodes` has `" + shape.nodes().get()
          + "`, but the practice OpenMLDB cluster has " + TABLETS + " tablets");
    }
    if (shape.tools().isPresent()) {
      throw new IllegalArgumentException(
          "`--practice-tools` doesn't apply to OpenMLDB: its tools come with each release");
    }
    var step = RELEASES.asked(shape, USUAL);
    return new OpenmldbLayout(step.from(), step.to());
  }

  static Place place(String name) {
    return PLACES.stream().filter(one -> one.name().equals(name)).findFirst().orElseThrow();
  }

  @Override
  public List<String> hosts() {
    return List.of("host-1", "host-2", "host-3");
  }

  static List<String> names() {
    return PLACES.stream().map(Place::name).toList();
  }

  static List<String> names(Role role) {
    return PLACES.stream().filter(one -> one.role() == role).map(Place::name).toList();
  }

  /** Each with a port that is free now. */
  List<Component> components() throws IOException {
    var all = new ArrayList<Component>();
    for (var place : PLACES) {
      all.add(new Component(place.name(), place.role(), "127.0.0.1:" + FreePorts.next(), from));
    }
    return all;
  }

  /** The cluster at rest, once its processes are started. */
  OpenmldbModel model(List<Component> components, ActiveFaults faults, Instant now) {
    var tablets = components.stream().filter(one -> one.role() == Role.TABLET).map(Component::endpoint).toList();
    var tables = DemoTables.of(from, tablets, true);
    faults.argument(Fault.MANY_PARTITIONS)
        .ifPresent(count -> tables.add(DemoTables.big(tablets, Integer.parseInt(count))));
    if (faults.has(Fault.TWO_INDEXES)) {
      tables.add(DemoTables.withTwoIndexes(tablets));
    }
    if (faults.has(Fault.AGGREGATES_APART)) {
      tables.add(DemoTables.aggregatesOfOrders(tablets));
    }
    return new OpenmldbModel(components, tables, true, FIRST_OP, now);
  }

  @Override
  public String description() {
    return "practice OpenMLDB " + from.number() + ": 2 nameservers, " + TABLETS
        + " tablets, 1 apiserver, 1 taskmanager on 3 hosts";
  }
}
