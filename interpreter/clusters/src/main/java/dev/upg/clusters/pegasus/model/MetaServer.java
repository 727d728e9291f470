package dev.upg.clusters.pegasus.model;

import java.time.Instant;
import java.util.regex.Pattern;

/** A meta server process and the freeze thresholds, which every meta server has, leader or not. */
public final class MetaServer extends ServerState {
  private static final Pattern MIN_LIVE = Pattern.compile("(?m)^min_live_node_count_for_unfreeze *= *(\\d{1,9})");

  private final PegasusConfig config;
  private int livePercentage;
  private int minLiveNodes;
  private int missedCalls;

  public MetaServer(String name, Address address, ServerVersion version, Instant startedAt, PegasusConfig config) {
    super(name, Role.META, address, version, startedAt);
    this.config = config;
    this.livePercentage = config.livePercentage();
    this.minLiveNodes = config.minLiveNodes();
  }

  @Override
  void start(ServerVersion newVersion, Instant now) {
    super.start(newVersion, now);
    livePercentage = config.livePercentage();
  }

  /** Counts a call while it is down. As seen on 2.4.0, about every second one times out instead of being refused. */
  public boolean missedCallTimesOut() {
    missedCalls++;
    return missedCalls % 2 == 0;
  }

  /** Takes the minimum of live servers from the {@code config.ini} that it starts with. */
  public void configure(String file) {
    MIN_LIVE.matcher(file).results().forEach(found -> minLiveNodes = Integer.parseInt(found.group(1)));
  }

  public int minLiveNodes() {
    return minLiveNodes;
  }

  boolean freezes(long alive, long total) {
    return alive < minLiveNodes || alive * 100 < total * livePercentage;
  }

  /** Below this percentage of alive servers the cluster is frozen. */
  public int livePercentage() {
    return livePercentage;
  }

  public void setLivePercentage(int value) {
    livePercentage = value;
  }
}
