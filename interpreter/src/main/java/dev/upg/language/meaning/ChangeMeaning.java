package dev.upg.language.meaning;

import dev.upg.language.meaning.Availability.Transition;
import java.util.Optional;

/**
 * What a change does to its server.
 *
 * @param isMarked whether the marks say if it takes the server down. Otherwise the kind is a guess from the table of commands
 * @param onServer empty in journals up to 0.3.0
 */
public record ChangeMeaning(Kind kind, boolean isMarked, Optional<OnServer> onServer) {
  public static final ChangeMeaning UNKNOWN = new ChangeMeaning(Kind.UNKNOWN, false);
  /** A change in a function that is marked {@code @disrupts}. */
  public static final ChangeMeaning DISRUPTS = new ChangeMeaning(Kind.STOPS, true);

  /** A script that does several of these means the first. */
  public enum Kind {
    STOPS,
    /** Returns before the server is back. */
    REBOOTS, RESTARTS, STARTS, DESTROYS_DATA, FINALIZES, DRAINS, UNKNOWN, HARMLESS
  }

  /**
   * What it does to the server itself.
   *
   * @param onlyPrepares whether it leaves the server as it is, like an upload or a backup
   * @param onlyDrains whether it moves work or changes the cluster, and leaves the server's process and files alone. Empty in journals up to 0.4.0
   */
  public record OnServer(Transition transition, boolean onlyPrepares, Optional<Boolean> onlyDrains) {}

  public ChangeMeaning(Kind kind, boolean isMarked) {
    this(kind, isMarked, Optional.empty());
  }

  /** Whether it is in a function that is marked {@code @disrupts}. */
  public boolean isDisrupts() {
    return isMarked && kind == Kind.STOPS;
  }

  public Transition transition() {
    return onServer.map(OnServer::transition).orElseGet(() -> switch (kind) {
      case STOPS -> isMarked ? Transition.DISRUPTS : Transition.STOPS;
      case REBOOTS, RESTARTS -> Transition.RESTARTS;
      case STARTS -> Transition.STARTS;
      default -> mayTakeDown() ? Transition.MAY_STOP_OR_START : Transition.NONE;
    });
  }

  public boolean onlyPrepares() {
    return onServer.filter(OnServer::onlyPrepares).isPresent();
  }

  /** Whether a rollback would find nothing of it on the server. */
  public boolean keepsServer() {
    return onlyPrepares() || onServer.flatMap(OnServer::onlyDrains).orElse(false);
  }

  public boolean takesDown() {
    return kind == Kind.STOPS || kind == Kind.REBOOTS || kind == Kind.RESTARTS;
  }

  /** A guess rules that out only for a command that manages another service, such as an exporter. */
  public boolean mayTakeDown() {
    return takesDown() || (!isMarked && kind != Kind.HARMLESS);
  }
}
