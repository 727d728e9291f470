package dev.upg.run.session;

import dev.upg.run.bind.Bound;
import dev.upg.run.journal.JournalFile;
import dev.upg.run.journal.RunFiles;
import dev.upg.run.journal.RunRecord;
import dev.upg.run.journal.Sources;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * A run that an earlier process began.
 *
 * @param aborting only to put back what was entered
 * @param acceptChanges go on although the playbook, inventory or parameters differ
 * @param rerun where a gate still fails, repeat all that was done on its node, without asking
 * @param revisions the sources that it started with, then those of each accepted change
 */
public record Continuation(RunFiles folder, JournalFile.Contents contents, boolean aborting, boolean acceptChanges,
    boolean rerun, List<Sources> revisions) {
  /** Reads the run as it is now. */
  public static Continuation of(RunFiles run, boolean aborting, boolean acceptChanges, boolean rerun)
      throws IOException {
    var contents = run.contents();
    var revisions = new ArrayList<Sources>();
    for (int i = 0; i <= contents.revisions().size(); i++) {
      revisions.add(Sources.read(run, i));
    }
    return new Continuation(run, contents, aborting, acceptChanges, rerun, revisions);
  }

  RunRecord record() {
    return RunRecord.of(folder, contents.entries(), false);
  }

  String how() {
    return aborting ? "abort" : "resume";
  }

  /** What the run is of: as it began, or as a person accepted last. */
  Map<String, String> identity() {
    var revisions = contents.revisions();
    return revisions.isEmpty() ? contents.opened().identity() : revisions.getLast().identity();
  }

  public Sources sources() {
    return revisions.getLast();
  }

  /** @param revision how many changes had been accepted */
  Sources sources(int revision) {
    return revisions.get(revision);
  }

  /** One sentence for each thing that isn't as the run has it. */
  List<String> differences(Bound bound) {
    var revisions = contents.revisions();
    var secrets = revisions.isEmpty() ? contents.opened().secrets() : revisions.getLast().secrets();
    var differences = new ArrayList<>(RunIdentity.differences(identity(), sources(), bound));
    var record = record();
    differences.addAll(new NodeChanges(identity(), RunIdentity.of(bound), record.nodes(), record.scopes()).told());
    secrets.flatMap(SecretMark::parse).flatMap(mark -> mark.difference(bound)).ifPresent(differences::add);
    return differences;
  }
}
