package dev.upg.run.session;

import dev.upg.language.check.CheckedProgram;
import dev.upg.language.compile.Compiler;
import dev.upg.language.library.Library;
import dev.upg.language.source.SourceFile;
import dev.upg.run.bind.Bound;
import dev.upg.run.history.History;
import dev.upg.run.history.OpenScope;
import dev.upg.run.journal.Entry;
import dev.upg.run.journal.Renumbering;
import dev.upg.run.journal.Sources;
import dev.upg.run.revision.Revision;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.IntFunction;
import java.util.stream.Collectors;

/**
 * What a person accepted with {@code --accept-changes}.
 *
 * @param entry for the journal: from there on the changed sources count
 * @param number of the change in its run, from 1
 * @param lines what changed in the playbook and its modules, for the person; empty when no statement did
 */
record AcceptedChanges(Entry.Revised entry, Sources sources, int number, List<String> lines) {
  private static final int MOST_LINES = 12;

  /**
   * @param playbook where it lies
   * @return empty when nothing differs
   */
  static Optional<AcceptedChanges> of(Continuation going, Bound bound, Map<String, String> facts, Path playbook,
      Instant now, AmbiguousEdits ambiguous) throws Refused, InterruptedException {
    if (going.differences(bound).isEmpty()) {
      return Optional.empty();
    }
    var files = RunIdentity.changedFiles(going.identity(), bound);
    int number = going.contents().revisions().size() + 1;
    var lines = new ArrayList<String>();
    var renumbering = new Renumbering(Map.of(), List.of(), List.of());
    if (!files.isEmpty()) {
      var replaced = files.stream().filter(RunIdentity::isOfLibrary).collect(Collectors.toSet());
      IntFunction<Optional<Revision>> since = accepted -> before(going.revisions().get(accepted - 1), bound, playbook)
          .map(before -> new Revision(before, bound.program(), replaced, number));
      var revision = since.apply(number);
      if (revision.isPresent()) {
        ambiguous.resolve(revision.get(), going);
      }
      renumbering = revision.map(known -> known.renumbering(going.contents().entries(), since))
          .orElseGet(Revision::unknown);
      lines.addAll(revision.map(Revision::changes).orElse(List.of(
          "Can't read the original playbook: a command counts as completed only if its text and position are "
              + "unchanged")));
    }
    var entry = new Entry.Revised(now, RunIdentity.of(bound),
        SecretMark.of(bound, going.contents().opened().facts()).map(SecretMark::text), renumbering.written(),
        List.copyOf(renumbering.again()), List.copyOf(renumbering.unsure()),
        List.copyOf(going.replacedFiles().values()), Optional.of(facts));
    var told = new ArrayList<>(removedScopes(Renumbering.revised(going.contents().entries(), entry)));
    told.addAll(shortened(lines, going.instructions().edited() == Entry.Edited.Choice.RERUN));
    return Optional.of(new AcceptedChanges(entry, new Sources(RunIdentity.files(bound)), number, told));
  }

  /** They are restored when the run ends, or manually if their declaration is gone too. */
  private static List<String> removedScopes(List<Entry> entries) {
    return History.of(entries).scopes().stream().filter(scope -> scope.place().isRemoved())
        .map(scope -> "Still set, but removed from the playbook: " + OpenScope.of(scope).brief()).toList();
  }

  private static Optional<CheckedProgram> before(Sources sources, Bound bound, Path playbook) {
    var name = bound.program().unit().span().file().name();
    return Optional.ofNullable(sources.texts().get(name))
        .flatMap(text -> Compiler.forStoredRun(Library.standard(), sources
            .texts()).compile(new SourceFile(name, text), playbook).program());
  }

  private static List<String> shortened(List<String> lines, boolean rerunsEdited) {
    if (lines.isEmpty()) {
      return List.of();
    }
    var shown = new ArrayList<>(lines.subList(0, Math.min(lines.size(), MOST_LINES)));
    if (lines.size() > MOST_LINES) {
      shown.add("… and " + (lines.size() - MOST_LINES) + " more");
    }
    if (!rerunsEdited) {
      shown.add("Completed commands are not repeated; finished nodes are left as they are");
    }
    return shown;
  }
}
