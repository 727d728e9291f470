package dev.upg.run.effect;

import dev.upg.language.command.Invocation;
import dev.upg.language.meaning.ChangeMeaning;
import dev.upg.language.source.Span;
import dev.upg.run.journal.Place;
import dev.upg.run.journal.ServerId;
import dev.upg.run.state.Position;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/** Where in a run an effect is asked for. */
public interface Site {
  /** What must hold all through a block. */
  interface Guard {
    /** Fails if the guard was found broken earlier. */
    void checkpoint();

    /** Checks the guard now, and fails unless it holds. */
    void ask();
  }

  /** The place in the journal. */
  Position position();

  default Place place() {
    return position().place();
  }

  /** What a change here does to its server. */
  ChangeMeaning meaning(Span at, Supplier<List<Invocation>> programs);

  /** Which of a node's servers a change here is for; empty if no call around it says so. */
  Optional<ServerId> changedServer(String node);

  /** The same for a version that is reported here. */
  Optional<ServerId> reportedServer(String node);

  /** Whether a change here is one of the cluster, not of the node that it is sent to. */
  boolean changesCluster();

  /** Whether a change here is in a function that finalizes. */
  boolean finalizes();

  /** Whether a change here is in a function that hands over. */
  boolean handsOver();

  /** Fails if a rollback must not make this change yet. */
  void admit(Effect<?> change, Span at);

  /** Fails if the check of an interlock before this change is out of date, and no longer passes. */
  void checkLast(Effect<?> change, Span at);

  /** A change here has failed. */
  void changeFailed();

  /** The node of the innermost loop over nodes. */
  Optional<String> node();

  /** The title of the innermost step. */
  Optional<String> step();

  /** Whether this is inside a step or a scope of the library, whose own line stands for what happens there. */
  boolean isDetail();

  /** True while settings are restored: a request to stop doesn't cut that short. */
  boolean shielded();

  /** Whether another node of this batch, or of a batch around it, has failed. */
  BooleanSupplier cancelled();

  /** When the innermost wait times out, by {@link dev.upg.run.clock.Clock#awake}. */
  Optional<Instant> deadline();

  /** The outermost first; none while settings are restored. */
  List<Guard> guards();

  /** Where probes go that come up for an item of a list; empty elsewhere. */
  Optional<Asking> asking();

  /** What shares the answers of probes here. */
  Observation observation();

  /** The cluster may have changed, so no earlier answer is used again. */
  void discardAnswers();
}
