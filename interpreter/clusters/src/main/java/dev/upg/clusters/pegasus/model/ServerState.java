package dev.upg.clusters.pegasus.model;

import dev.upg.clusters.model.ServerProcess;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/** One server process as its machine sees it. */
public sealed class ServerState extends ServerProcess<Role, ServerVersion> permits MetaServer, ReplicaServer {
  private final Address address;
  private boolean dropsPackets;

  /** A server that is running. */
  public ServerState(String name, Role role, Address address, ServerVersion version, Instant startedAt) {
    super(name, role, version);
    this.address = address;
    started(version, startedAt);
  }

  public Address address() {
    return address;
  }

  @Override
  public boolean serves() {
    return running();
  }

  @Override
  public String versionNumber() {
    return version().number();
  }

  /** Whether calls to the stopped server time out instead of being refused. */
  public boolean dropsPackets() {
    return dropsPackets;
  }

  /** Its host is gone until the next start. */
  public void losePower() {
    dropsPackets = true;
  }

  /** Why a server of {@code newVersion} can't open the data of this one; empty when it can. */
  public Optional<String> refuses(ServerVersion newVersion) {
    return role() == Role.REPLICA && version().isBefore(2, 0) && !newVersion.isBefore(2, 1)
        ? Optional.of("You must upgrade Pegasus server from 2.0")
        : Optional.empty();
  }

  boolean downFor(Duration time, Instant now) {
    return !running() && !since().plus(time).isAfter(now);
  }

  void start(ServerVersion newVersion, Instant now) {
    started(newVersion, now);
    dropsPackets = false;
  }

  void stop(Instant now) {
    ended(now);
  }
}
