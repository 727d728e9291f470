package dev.upg.run.session;

import dev.upg.language.diagnostic.Code;
import dev.upg.language.diagnostic.Diagnostic;
import dev.upg.language.diagnostic.Note;
import dev.upg.language.diagnostic.Severity;
import dev.upg.run.clock.TimeText;
import dev.upg.run.effect.HostError;
import dev.upg.run.history.RunRecord;
import dev.upg.run.lock.Claim;
import dev.upg.run.lock.Holder;
import dev.upg.run.lock.LockFailure;
import dev.upg.transport.host.HostFailure;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** What the second operator is told: who holds the cluster, from where, since when, doing what. */
final class HeldCluster {
  private static final DateTimeFormatter STAMP = DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm:ss");
  /** Of a file that isn't a lock's, anything may stand there. */
  private static final int LONGEST_LINE = 80;

  private HeldCluster() {}

  static Diagnostic told(LockFailure.Held held, LockAdvice advice) {
    var state = LockHolderState.of(held, advice.store());
    var holder = LeftoverSettings.current(held, advice.store());
    return facts(holder, state, "on `" + held.node() + "`", held.idle())
        .help(advice.text(holder, state, held.idle(), advice.isOwn(holder)));
  }

  /** A node that this run was about to change. */
  static Diagnostic told(String node, LockFailure.Held held, LockAdvice advice) {
    var facts = told(held, advice).notes().stream().filter(note -> !note.name().equals("help")).toList();
    var holder = held.holder();
    boolean works = LockHolderState.of(held, advice.store()) == LockHolderState.WORKING;
    var title = (works ? "Another run is working on `" : "An unfinished run holds the lock on `") + node + "`";
    return new Diagnostic(Severity.ERROR, Code.CLUSTER_HELD, title, Optional.empty(), List.of(), facts).help((works
        ? "Wait for it to finish, or contact " + holder.user() + ". Then retry."
        : "Finish it first in " + LeftoverSettings.place(holder) + " with one of these, then retry:\n  upg resume "
            + LeftoverSettings.selector(holder) + "\n  upg abort " + LeftoverSettings.selector(holder))
        + "\nTo take over the node instead, stop this run and resume it with `--take-over " + holder.run() + "`.");
  }

  /** A run of this folder, whose lock may be gone from the nodes. */
  static Diagnostic told(RunRecord record, Instant now, LockAdvice advice) {
    var holder = LeftoverSettings.holder(record);
    var state = record.state() == RunRecord.State.DIED && !record.isEndUnknown()
        ? LockHolderState.DIED
        : LockHolderState.STOPPED;
    var idle = Duration.between(record.last(), now);
    return facts(holder, state, holder.isInStore() ? "in the store" : "in this directory's runs", idle)
        .help(advice.text(holder, state, idle, true));
  }

  /** For the operator of a run that somebody else has taken over to roll it back. */
  static Diagnostic takenOver(String run, LockFailure.Held successor) {
    var holder = successor.holder();
    return Diagnostic.error(Code.CLUSTER_HELD, "Run " + run + " was taken over to be rolled back")
        .with(new Note("who", holder.user() + "@" + holder.host())).with(new Note("since", time(holder.since())))
        .help("Nothing was changed now. This directory's record of the run is out of date.\n"
            + "To see how the rollback went, in " + LeftoverSettings.place(holder) + ":\n  upg show " + holder.run()
            + "\nTo upgrade again, start a new run with `upg run`.");
  }

  /** Who is down comes first. */
  private static Diagnostic facts(Holder holder, LockHolderState state, String seen, Duration idle) {
    var told = Diagnostic.error(Code.CLUSTER_HELD, switch (state) {
      case WORKING -> "Another run is working on these nodes";
      case STOPPED -> "An unfinished run holds the cluster lock";
      case DIED -> "A run that died holds the cluster lock";
      case SILENT -> "A run that stopped responding holds the cluster lock";
    });
    var now = state == LockHolderState.SILENT ? holder.lastReport() : holder.now();
    told = now.isEmpty() ? told : told.with(new Note(state == LockHolderState.WORKING ? "now" : "left", now));
    return told.with(new Note("run", holder.run() + ", " + holder.doing()))
        .with(new Note("who", holder.user() + "@" + holder.host() + ", process " + holder.pid()))
        .with(new Note("since", time(holder.since())))
        .with(new Note("seen", seen + ", last update " + TimeText.whole(idle) + " ago"));
  }

  static Diagnostic told(LockFailure.Unreadable unreadable) {
    var line = unreadable.line();
    return Diagnostic.error(Code.CLUSTER_HELD, "Can't read the cluster lock on `" + unreadable.node() + "`")
        .with(new Note("reads", line.isBlank()
            ? "(the first line is empty)"
            : line.substring(0, Math.min(line.length(), LONGEST_LINE))))
        .help("The lock file doesn't name a run, which can happen after a power loss.\n"
            + "If you are sure that no other run is active on this cluster, replace it with `--take-over "
            + Claim.UNKNOWN + "`.");
  }

  /** Why nodes can't be reached comes first: the lock is only asked for over the same connections. */
  static List<Diagnostic> told(LockFailure.Unknown unknown) {
    var told = unreached(unknown.unreached());
    if (unknown.unreached().size() < unknown.nodes()) {
      var others = unknown.reasons().entrySet().stream().filter(why -> !unknown.unreached().containsKey(why.getKey()))
          .map(why -> new Note(why.getKey(), why.getValue())).toList();
      var lock = Diagnostic.error(Code.CLUSTER_HELD, "Can't check the cluster lock").withNotes(others);
      told.add(lock.with(new Note("lock", "available on " + (unknown.nodes() - unknown.reasons().size()) + " of "
          + unknown.nodes() + " nodes, " + (unknown.nodes() / 2 + 1) + " required"))
          .help(
              "To resume, roll back or abort without a node that will never return, add `--give-up NODE --reason TEXT`.\n"
                  + "If you are sure that nobody else is working on this cluster, run again with `--take-over "
                  + Claim.UNKNOWN + "`."));
    }
    return told;
  }

  /** One message for each kind of cause, with its remedy. */
  private static List<Diagnostic> unreached(Map<String, HostFailure> failures) {
    var told = new LinkedHashMap<Code, Diagnostic>();
    var remedies = new HashMap<Code, String>();
    failures.forEach((node, failure) -> {
      var error = HostError.of(failure, node);
      remedies.putIfAbsent(error.code(), failure.remedy());
      var one = told.getOrDefault(error.code(), Diagnostic.error(error.code(), error.title()));
      // Some titles say it all.
      told.put(error.code(), one.title().endsWith(failure.getMessage())
          ? one
          : one.with(new Note(node, failure.getMessage())));
    });
    return new ArrayList<>(told.entrySet().stream().map(each -> each.getValue().help(remedies.get(each.getKey())))
        .toList());
  }

  private static String time(String since) {
    try {
      return STAMP.format(Instant.parse(since).atZone(ZoneId.systemDefault()));
    } catch (DateTimeException e) {
      // A file that somebody wrote by hand.
      return since;
    }
  }
}
