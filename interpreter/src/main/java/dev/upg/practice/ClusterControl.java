package dev.upg.practice;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;

/** What a rehearsal can see of a practice cluster and do to it. A node of the inventory is on one host and has one or more servers. */
public interface ClusterControl {
  /** The faults that have the same meaning in every cluster. */
  String NEVER_STARTS = "never-starts";
  String SLOW = "slow";

  enum Feature {
    /** Health, start counts and the peak of servers down come from a simulation: they are exact and cost nothing. */
    SIMULATION,
    /** {@link PracticeState#settings} is known. */
    SETTINGS,
    /** A client writes throughout. */
    WRITES,
    /** Servers can be killed. */
    CRASHES,
    /** {@link ClusterControl#install} works. */
    INSTALLS,
    /** {@link ClusterControl#moveLeader} works. */
    LEADERS,
    /** The leader can hand over, and {@link ClusterControl#leads} and {@link ClusterControl#elect} work. */
    ELECTIONS,
    /** {@link ClusterControl#freeze} works. */
    FREEZES
  }

  Set<Feature> features();

  /** A directory that is removed with the cluster, however upg exits. */
  Path scratch() throws IOException;

  List<DirectHost> hosts();

  DirectHost host(String server);

  /** The node of each server. */
  Map<String, String> nodes();

  /** Checks one server now. */
  PracticeState.Server server(String name) throws IOException;

  PracticeState state() throws IOException;

  /** The server's processes, by the ports that they listen on now. Empty for a model or a simulation. */
  default Map<Integer, ProcessHandle> processes(String server) {
    return Map.of();
  }

  /** How many nodes may be down at once, if the cluster's description sets a limit. */
  default OptionalInt maxDown() {
    return OptionalInt.empty();
  }

  /** A sentence for each of the user's invariants that doesn't hold now, by title. */
  default Map<String, String> brokenInvariants() throws IOException {
    return Map.of();
  }

  /** The same for the conditions that apply only after a successful run. */
  default Map<String, String> brokenPostconditions() throws IOException {
    return Map.of();
  }

  /** Empty if every acknowledged write is still there. This may stop the client. */
  Optional<String> lostWrites();

  /** The faults that this server can get. */
  List<String> faults(String server);

  void inject(String fault, String server) throws IOException;

  /** False if the cluster knows that the injected fault has had no effect. */
  default boolean hasStruck(String fault) {
    return true;
  }

  /** Removes the cause of a fault. This doesn't start the server. */
  void heal(String fault, String server) throws IOException;

  /** Kills a server without warning. */
  void crash(String server) throws IOException;

  /** Starts those that are down, and gives them time to come up. One that can't start stays down. */
  void start(Collection<String> servers) throws IOException, InterruptedException;

  /** Makes another server the leader, and waits until it is. False if that isn't possible now. */
  boolean moveLeader() throws IOException, InterruptedException;

  default boolean leads(String server) throws IOException {
    return false;
  }

  /** Makes this server the leader. False if it already is, or doesn't win. */
  default boolean elect(String server) throws IOException {
    return false;
  }

  /** Makes one server hang until {@link #thaw}: it keeps its process, and doesn't respond. False if it has no process. */
  default boolean freeze(String server) throws IOException {
    return false;
  }

  /** The server that hangs. */
  default Optional<String> frozen() {
    return Optional.empty();
  }

  /** Continues the server that hangs, if there is one. */
  default void thaw() throws IOException {}

  /** Gives all servers time to recover from a hang or an election. */
  default void awaitHealthy() throws IOException {}

  /** Copies the files of the new or the old version over those of a server, without restarting it. */
  default void install(String server, boolean newVersion) throws IOException {
    throw new UnsupportedOperationException("this cluster can't install software");
  }

  /** Runs the database's own tool for data that doesn't recover by itself, if there is one. */
  default void repairData() throws IOException {}

  /** Returns the cluster to its initial state. False if that takes a new cluster. */
  default boolean reset() throws IOException {
    return false;
  }
}
