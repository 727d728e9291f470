package dev.upg.rehearse.plan;

import dev.upg.rehearse.Disaster;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * How a disaster is brought about.
 *
 * @param schedule makes a new schedule for each trial
 * @param event what happens to a server
 */
public record Scenario(Disaster disaster, Supplier<Schedule> schedule, Optional<ServerEvent> event) {
  /** Is asked once for each point that a run passes, by one thread at a time. */
  @FunctionalInterface
  public interface Schedule {
    Schedule NEVER = point -> Optional.empty();

    Optional<Strike> at(Point point);
  }

  public sealed interface ServerEvent { String server(); }

  /** It is there from the start, until the operator fixes it. */
  public record Fault(String name, String server) implements ServerEvent {}

  /** The server crashes when the playbook first takes the other node down. */
  public record Crash(String server, String otherNode) implements ServerEvent {}

  /** It happens between the kill or failure and the resume, to whichever server leads then. */
  public record LeaderMoves() implements ServerEvent {
    @Override
    public String server() {
      return "the leader";
    }
  }

  /** It happens in a node's turn, before its stop. */
  public sealed interface BeforeStop extends ServerEvent {
    Opening opening();

    String text();
  }

  /** The server whose turn it is becomes the leader. */
  public record Election(String server, Opening opening) implements BeforeStop {
    @Override
    public String text() {
      return server + " wins an election";
    }
  }

  /** Another server hangs, until upg exits or sends a stop. */
  public record Freeze(String server, Opening opening) implements BeforeStop {
    @Override
    public String text() {
      return server + " hangs";
    }
  }

  /** It happens between the kill and the resume. */
  public record Drift(Change change, String server) implements ServerEvent {
    public enum Change { CRASH, START, RESTART, UPGRADE, DOWNGRADE }

    public String text() {
      return server + switch (change) {
        case CRASH -> " crashes";
        case START -> " is started by hand";
        case RESTART -> " restarts with its host";
        case UPGRADE -> " is upgraded by hand";
        case DOWNGRADE -> " gets its old files back";
      };
    }
  }
}
