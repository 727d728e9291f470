package dev.upg.run.effect;

import dev.upg.language.diagnostic.Code;
import dev.upg.language.diagnostic.Diagnostic;
import dev.upg.language.diagnostic.Note;
import dev.upg.language.library.LibrarySource;
import dev.upg.language.source.Span;
import dev.upg.run.event.ClusterStatus;
import dev.upg.run.journal.Answer;
import dev.upg.run.journal.Entry;
import dev.upg.run.journal.Place;
import dev.upg.run.state.Ledger;
import dev.upg.run.state.Request;
import java.util.Map;
import java.util.Optional;

/** A change that is about to be made, and what the journal has for it. */
record RecordedChange(Ledger ledger, Place key, Request request, Span at) {
  /**
   * Empty if the change is to be made.
   *
   * @throws Failure if the journal has the result of another request here, and the operator hasn't accepted that
   */
  Optional<Answer> answer() {
    var history = ledger.history();
    var intent = history.intent(key);
    var answer = history.answer(key).filter(any -> intent.isPresent());
    if (answer.isEmpty()) {
      return intent.isPresent() ? Optional.empty() : ledger.results().removed(request).flatMap(this::moved);
    }
    var change = intent.orElseThrow();
    var edit = history.edit(key)
        .filter(kept -> kept.now().equals(request.what()) && request.isOn(change));
    boolean isAccepted = edit.isPresent() || (history.isEarlier(key) ? request.isLike(change) : request.mayBe(change));
    if (!request.is(change) && !isAccepted) {
      var choice = ledger.instructions().edited();
      if (choice == Entry.Edited.Choice.DEFAULT && !(history.isEarlier(key) && request.isOn(change))) {
        throw diverged(change);
      }
      ledger.settle(now -> new Entry.Edited(now, key, change.node().orElse(""), change.where(), change.what(),
          request.what(), choice));
      if (choice == Entry.Edited.Choice.RERUN) {
        return Optional.empty();
      }
    }
    return answer.map(ledger.results()::opened);
  }

  private Optional<Answer> moved(Entry.Intent change) {
    var answer = ledger.history().answer(change.key());
    answer.ifPresent(result -> ledger.results().move(Map.of(key, change)));
    return answer.map(ledger.results()::opened);
  }

  private Failure diverged(Entry.Intent change) {
    boolean looksEqual = request.isOn(change) && request.what().equals(change.what());
    var diagnostic = Diagnostic
        .failed(Code.DIVERGED, "This command differs from the one that completed here", at,
            looksEqual ? "its user, directory, environment or input has changed" : "it was not run")
        .with(new Note("completed", change.node().orElse("") + ": " + change.what()))
        .with(new Note("now", request.node() + ": " + request.what()));
    if (LibrarySource.contains(at)) {
      var moved = request.isOn(change) ? "" : " (now on " + request.node() + ")";
      diagnostic = diagnostic
          .with(LibrarySource.changedCommands(change.node().orElse("") + ": " + change.title() + moved));
    }
    return Failure.of(diagnostic
        .help(
            "Run `upg resume --edited rerun` to run the new command, or `upg resume --edited skip` to count the completed one."))
        .decided().resumable(ClusterStatus.Option.RERUN_EDITED);
  }
}
