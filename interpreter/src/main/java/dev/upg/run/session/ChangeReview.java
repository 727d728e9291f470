package dev.upg.run.session;

import dev.upg.run.clock.Clock;
import dev.upg.run.execute.Confirmation;
import dev.upg.run.history.OpenScope;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** Has the operator approve what has changed since a run started, before it is continued or rolled back. */
record ChangeReview(RunRequest request, FrontEnd front, Clock clock) {
  void requireSameInputs() throws InterruptedException, Refused {
    var corrected = request.continuation().flatMap(going -> CorrectedFiles.of(going, request.bound()));
    if (corrected.isPresent()) {
      corrected.get().requireApproval(front.person());
    } else {
      require("The playbook or its inputs changed since the run started", differences(),
          "Undo the changes, or continue anyway with `--accept-changes`.");
    }
  }

  /** Of files whose changes are accepted, the run itself tells each changed statement. */
  private List<String> differences() {
    return request.continuation()
        .map(going -> going.differences(request.bound()).stream().filter(line -> !going.acceptChanges() || !line
            .startsWith(RunIdentity.FILE)).toList())
        .or(() -> request.rollsBack().map(undone -> undone.run().differences(undone.bound()))).orElse(List.of());
  }

  /** What other runs did to the nodes of a run that is continued or rolled back; an abort that has nothing to restore can't undo it. */
  void requireStillWanted(ClusterHold hold, RunJournal journal) throws InterruptedException, Refused {
    var own = journal.earlier();
    var undone = request.continuation().isEmpty() ? request.rollsBack() : Optional.<RolledBack>empty();
    if (request.continuation()
        .map(run -> run.aborting() && own.scopes().isEmpty() && own.inherited().isEmpty() && own.cut().isEmpty())
        .orElse(undone.isEmpty())) {
      return;
    }
    var record = undone.map(earlier -> earlier.run().record()).orElse(own);
    var later = LaterChanges.of(hold.nodes()::lastChanges, record.folder().name(),
        undone.isPresent() || record.processes().isEmpty() ? record.opened().at() : record.processes().getLast().at(),
        clock);
    later.values().removeIf(change -> CopiedRun.isOriginal(change.holder(), record));
    undone.ifPresent(
        earlier -> later.entrySet()
            .removeIf(change -> earlier.expects(change.getValue().holder(), change.getKey(), request.store())));
    try {
      require("Other runs changed this cluster after run " + record.folder().name() + " started",
          LaterChanges.told(later, request.store()),
          "Continuing may undo their changes. "
              + "Review them with `upg show" + (request.store().isShared() ? " RUN" + request.store().option() : "")
              + "`, then continue anyway with `--accept-changes`.");
    } catch (Throwable e) {
      hold.endUnused(own, later.keySet());
      throw e;
    }
  }

  /**
   * If something has changed, {@code --accept-changes} or the operator must approve. The changes are shown either way.
   *
   * @param title what kind of changes they are
   * @param remedy what to do about them; for those whom nobody can ask
   */
  void require(String title, List<String> changes, String remedy) throws InterruptedException, Refused {
    if (changes.isEmpty()) {
      return;
    }
    var told = title + ":\n  " + String.join("\n  ", changes);
    if (request.continuation().or(() -> request.rollsBack().map(RolledBack::run)).filter(Continuation::acceptChanges)
        .isPresent()) {
      front.hint(told);
      return;
    }
    var stillSet = request.continuation().stream().flatMap(run -> run.record().openScopes(OpenScope::brief).stream())
        .map(setting -> "\nStill set: " + setting).collect(Collectors.joining());
    try {
      if (!front.person().confirm(told + stillSet + "\nContinue anyway?")) {
        throw new Refused(RunResult.REFUSED);
      }
    } catch (Confirmation.CannotAsk e) {
      front.error(told + "\nupg: " + remedy);
      throw new Refused(RunResult.UNACCEPTED);
    }
  }
}
