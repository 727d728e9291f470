package dev.upg.run.journal;

import dev.upg.language.meaning.ChangeMeaning;
import dev.upg.language.meaning.CheckMeaning;
import dev.upg.run.event.Cause;
import dev.upg.run.event.ClusterStatus;
import dev.upg.run.json.JsonField;
import java.time.Instant;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** One line of the journal. {@code at} is the run's clock; texts have their secrets hidden already. */
public sealed interface Entry {
  Instant at();

  /** This entry, or those of a {@link Group}. */
  default List<Entry> parts() {
    return List.of(this);
  }

  /**
   * The first line: what is run. A process that goes on compares it with what it has itself.
   *
   * @param identity names and fingerprints of the playbook, its modules, the inventory and the parameters
   * @param facts for the reader, and for a process that goes on: playbook, options
   * @param secrets tells other secrets from those of the run; empty when it had none, and in journals that didn't keep it
   */
  record Opened(Instant at, int format, String upg, Map<String, String> identity, Map<String, String> facts,
      Optional<String> secrets) implements Entry {
    public Opened {
      identity = Collections.unmodifiableMap(new LinkedHashMap<>(identity));
      facts = Collections.unmodifiableMap(new LinkedHashMap<>(facts));
    }

    /** The facts, or parts of an identity, whose names begin with a prefix: in order, by the rest of the name. */
    public static Map<String, String> under(String prefix, Map<String, String> all) {
      var found = new LinkedHashMap<String, String>();
      all.keySet().stream().filter(name -> name.startsWith(prefix))
          .forEach(name -> found.put(name.substring(prefix.length()), all.get(name)));
      return found;
    }
  }

  /**
   * A process begins to work on the run.
   *
   * @param how {@code run}, {@code resume}, {@code abort}, {@code rollback} if it restores settings for one, or {@code restore} if only harmful ones
   * @param facts as in {@link Opened}: its options, which the next process starts from. Empty for the first process, for {@code restore}, and up to 0.3.0
   */
  record Began(Instant at, String how, String user, String host, long pid,
      Optional<Map<String, String>> facts) implements Entry {
    public Began(Instant at, String how, String user, String host, long pid) {
      this(at, how, user, host, pid, Optional.empty());
    }
  }

  /**
   * A person accepted that the run goes on with changed sources, inventory or parameters. What precedes this was written under the old
   * ones: see {@link Renumbering} for {@code places}, {@code again} and {@code unsure}.
   *
   * @param identity as in {@link Opened}: what the next process has to have
   * @param replacedFiles the old SHA-256 of each {@link FileRead file} that has changed
   * @param facts as in the {@link Began} that follows, so that a kill can't separate them from the identity
   */
  record Revised(Instant at, Map<String, String> identity, Optional<String> secrets, Map<String, String> places,
      List<Place> again, List<Place> unsure, List<String> replacedFiles,
      Optional<Map<String, String>> facts) implements Entry {
    public Revised {
      identity = Collections.unmodifiableMap(new LinkedHashMap<>(identity));
      places = Collections.unmodifiableMap(new LinkedHashMap<>(places));
    }
  }

  /**
   * A change is about to be made.
   *
   * @param what the command, behind what is typed into it; or the native function with its arguments
   * @param where the place in the source, as {@code file.upg:12}
   * @param job the job folder on the node; empty when there is none
   * @param accept the exit codes that aren't failures
   * @param onResume what the playbook says about a change that was cut: {@code rerun}, {@code skip} or {@code ask}
   * @param within the place of the innermost wait or ensure, which settles it by running again
   * @param comment a title that {@code what} doesn't show: the script's opening comment, or the command before its long input
   * @param request the fingerprint of what is sent; formats 1 and 2 have none
   * @param meaning what it does to its server
   * @param target the node that the marked function was called for, which needn't be the loop's
   * @param server which of that node's servers it is for; empty if nothing says so, and up to 0.4.0
   */
  record Intent(Instant at, Place key, Optional<String> node, String what, String where, Optional<String> job,
      List<String> accept, long timeoutMillis, String onResume, Optional<Place> within, Optional<String> comment,
      Optional<String> request, ChangeMeaning meaning, Optional<String> target,
      Optional<ServerId> server) implements Entry {
    public Intent(Instant at, Place key, Optional<String> node, String what, String where, Optional<String> job,
        List<String> accept, long timeoutMillis, String onResume, Optional<Place> within, Optional<String> comment,
        Optional<String> request, ChangeMeaning meaning, Optional<String> target) {
      this(at, key, node, what, where, job, accept, timeoutMillis, onResume, within, comment, request, meaning, target,
          Optional.empty());
    }

    /** The same change at another place. */
    public Intent moved(Place to, Optional<Place> settledBy) {
      return new Intent(at, to, node, what, where, job, accept, timeoutMillis, onResume, settledBy, comment, request,
          meaning, target, server);
    }

    /** In one line: the comment that a script begins with, else all of it. */
    public String title() {
      return comment.orElse(what);
    }
  }

  /** The node said that the job of a change begins: should it know nothing of that later, it has lost it. */
  record Started(Instant at, String job) implements Entry {}

  /** The change was made. */
  record Result(Instant at, Place key, Answer answer) implements Entry {}

  /** The job folder of a change that is over is gone from its node. */
  record Forgotten(Instant at, String job) implements Entry {}

  /** The change ended, and failed: nothing is left running, and going on makes it again. */
  record Failed(Instant at, Place key, String why) implements Entry {}

  /**
   * A person, or {@code on resume skip}, says that a change needn't be made.
   *
   * @param key of the change, or the place of a whole statement
   * @param what the statement as written; empty for a change, whose intent has it
   */
  record Skipped(Instant at, Place key, Optional<String> what, String why) implements Entry {}

  /**
   * A probe's answer.
   *
   * @param request its fingerprint
   * @param owner the statement that probed, or the block that can use the value
   */
  record Look(Instant at, Place key, Answer answer, Optional<String> request, Optional<Place> owner,
      Optional<Use> use) implements Entry {
    public enum Use {
      /** Repeated unless a later change has completed. All probes of formats 1 and 2 count as this. */
      CHECK,
      /** An argument. In older journals, also the choice of a branch. */
      ARGUMENT,
      /** The choice of a branch, or a variable that no change gets. */
      DECISION,
      /** The value of a {@code let}, which all that it calls contributes to. */
      VARIABLE,
      /** The same, if the value holds a node. */
      NODE
    }

    public boolean is(Use kind) {
      return use.orElse(Use.CHECK) == kind;
    }
  }

  /**
   * The list of a loop.
   *
   * @param source the fingerprint of the expression that gave it
   * @param items a map from each item's {@link Step.Item step} to its value
   * @param nodes by the same steps, the node of each item that holds exactly one
   */
  record Listed(Instant at, Place place, String source, Answer items, Map<String, String> nodes) implements Entry {}

  /** What {@code position} returns for a loop's item. */
  record Numbered(Instant at, Place item, int position) implements Entry {}

  /** The run depends on this content of a file on the control machine. */
  record FileRead(Instant at, String file, String sha256) implements Entry {}

  /**
   * The operator declared a node dead for good. A later entry for the same node replaces this one.
   *
   * @param notRestored the scopes that couldn't be left without it
   */
  record GivenUp(Instant at, String node, String by, String reason, List<String> notRestored) implements Entry {}

  /** A completed change is another request now. {@code was} and {@code now} are as {@link Intent#what}. */
  record Edited(Instant at, Place key, String node, String where, String was, String now,
      Choice choice) implements Entry {
    /** {@code DEFAULT} skips it too, but leaves the choice open. */
    public enum Choice {
      DEFAULT, SKIP, RERUN
    }
  }

  /** A statement with a block, or a loop's item, came to its end; it isn't entered again. */
  record Done(Instant at, Place place) implements Entry {}

  /**
   * @param shown the call as written
   * @param before the saved values for people, by name
   * @param saved all that {@code leave} needs: a record with the scope's name, arguments and saved values. Lambdas are left out. Empty in formats 1 and 2
   * @param enterText what {@code enter as} says; may be empty, like {@code leaveText}
   * @param harmful whether it has that mark
   * @param restoresNothing whether the library says, with an empty {@code leave as}, that it sets nothing that lasts
   */
  record ScopeEntered(Instant at, Place place, Optional<String> node, String shown, Map<String, String> before,
      Optional<Answer> saved, @JsonField(written = JsonField.Written.IF_SET) String enterText,
      @JsonField(written = JsonField.Written.IF_SET) String leaveText,
      @JsonField(written = JsonField.Written.IF_SET) boolean harmful,
      @JsonField(written = JsonField.Written.IF_SET) boolean restoresNothing) implements Entry {
    public ScopeEntered(Instant at, Place place, Optional<String> node, String shown, Map<String, String> before,
        Optional<Answer> saved, String enterText, String leaveText, boolean harmful) {
      this(at, place, node, shown, before, saved, enterText, leaveText, harmful, false);
    }

    public ScopeEntered {
      before = Collections.unmodifiableMap(new LinkedHashMap<>(before));
    }
  }

  /**
   * @param completed false when the block failed or was stopped, so that a resumed run has to enter again
   * @param over whether it completed without a {@code return}, so that a resumed run needn't go through it
   */
  record ScopeLeaving(Instant at, Place place, boolean completed,
      @JsonField(written = JsonField.Written.IF_SET) boolean over) implements Entry {}

  /**
   * @param succeeded false if it is still to be restored
   * @param why it wasn't restored, which may also be that its node was given up. Empty up to 0.2.0
   */
  record ScopeLeft(Instant at, Place place, String shown, boolean completed, boolean succeeded,
      @JsonField(written = JsonField.Written.IF_SET) String why) implements Entry {}

  /** A {@code try} failed with this text and goes on in its {@code rescue}. */
  record Rescued(Instant at, Place place, String text) implements Entry {}

  /** What was written under this place no longer counts. */
  record Dropped(Instant at, Place place, Reason why) implements Entry {}

  /**
   * A check ({@code wait until}, {@code require} or {@code ensure}) gave its verdict on the changes before it.
   *
   * @param condition as written, for people
   * @param meaning what it shows if it holds
   * @param probes the fingerprints of the probes on which it failed
   */
  record Gate(Instant at, Place place, String condition, CheckMeaning meaning, Verdict verdict,
      List<String> probes) implements Entry {
    /** The same check with a later verdict. */
    public Gate revised(Instant now, Verdict later) {
      return new Gate(now, place, condition, meaning, later, List.of());
    }

    /** Whether it has found the servers of its work up. The checks of a scope are about its setting. */
    public boolean findsUp() {
      return verdict == Verdict.HELD && meaning.suggestsUp() && !place.isOfScope();
    }

    public enum Verdict {
      HELD, FAILED,
      /** It held, but a scope around it is left before the end of its block. */
      LAPSED,
      /** The same in a finished item, which is reopened only if the check is false when the scope is entered again. */
      UNSURE,
      /** It failed, and the operator attributed that to a later command which is to be repeated. */
      OVERRIDDEN
    }
  }

  /** A loop over nodes began with these. */
  record Planned(Instant at, Place place, List<String> nodes) implements Entry {}

  /** The entries of one decision. They share a line, so a kill records all of them or none. Readers get the {@link #parts}. */
  record Group(Instant at, List<Entry> parts) implements Entry {}

  /**
   * The work on a node began, or ended.
   *
   * @param helper whether its loop only serves other work, so that its end doesn't make the node done
   */
  record Node(Instant at, String node, State state,
      @JsonField(written = JsonField.Written.IF_SET) boolean helper) implements Entry {
    public enum State { STARTED, DONE, FAILED }
  }

  /** Lets {@link Moment} have a file of its own, without a list of all entries here. */
  sealed interface Unplaced extends Entry permits Moment {}

  /** The version of a node, or of one of its servers, before or after. */
  record VersionSeen(Instant at, String node, Optional<String> before, Optional<String> after,
      Optional<ServerId> server) implements Entry {
    public VersionSeen(Instant at, String node, Optional<String> before, Optional<String> after) {
      this(at, node, before, after, Optional.empty());
    }
  }

  /**
   * The process ended the run in order.
   *
   * @param outcome {@code succeeded}, {@code failed}, {@code stopped} or {@code aborted}
   * @param why the title of the failure; empty when it succeeded
   * @param cause that failure with its facts; older journals have none
   * @param waitingFor the name of the {@code confirm} that nobody could answer, if nothing else went wrong
   * @param options what else leads past the failure
   */
  record Ended(Instant at, String outcome, String why, Optional<Cause> cause,
      Optional<String> waitingFor,
      @JsonField(written = JsonField.Written.IF_SET) List<ClusterStatus.Option> options) implements Entry {}
}
