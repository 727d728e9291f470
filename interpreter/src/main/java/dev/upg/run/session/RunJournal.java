package dev.upg.run.session;

import dev.upg.run.bind.Bound;
import dev.upg.run.eval.InnerLoops;
import dev.upg.run.execute.GroupLoops;
import dev.upg.run.history.History;
import dev.upg.run.history.RemainingNodes;
import dev.upg.run.history.RunRecord;
import dev.upg.run.journal.Entry;
import dev.upg.run.journal.Journal;
import dev.upg.run.journal.JournalFile;
import dev.upg.run.journal.OpenJournal;
import dev.upg.run.journal.Renumbering;
import dev.upg.run.journal.RunFiles;
import dev.upg.run.journal.RunFolder;
import dev.upg.run.journal.Sources;
import dev.upg.run.state.Instructions;
import dev.upg.run.state.Recording;
import dev.upg.run.store.StoreJournal;
import java.io.IOException;
import java.time.Instant;
import java.time.ZoneId;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/**
 * The journal that this process writes, of a new run or of one that it goes on with.
 *
 * @param how see {@link Entry.Began}
 * @param facts likewise
 * @param accepted what a person accepted for this process
 * @param earlier what the run had come to before this process
 */
record RunJournal(RunFiles folder, OpenJournal file, Recording recording, String how,
    Optional<Map<String, String>> facts, Optional<AcceptedChanges> accepted,
    RunRecord earlier) implements AutoCloseable {
  static RunJournal begin(RunRequest request, Function<Journal, Journal> writer, Instant now) throws IOException {
    var bound = request.bound();
    var folder = request.isReadOnly()
        ? RunFolder.createReadOnly(request.directory(), now, ZoneId.systemDefault())
        : request.store().create(now);
    new Sources(RunIdentity.files(bound)).write(folder, 0);
    var facts = new LinkedHashMap<>(request.facts());
    request.rollsBack().map(RolledBack::facts).ifPresent(facts::putAll);
    facts.put(InnerLoops.FACT, "whole");
    GroupLoops.of(bound.program()).forEach((place, group) -> facts.put(RemainingNodes.FACT + place, group));
    if (request.store().isShared()) {
      facts.put(RunRecord.CLUSTER, request.store().cluster().orElseGet(() -> describeCluster(bound)));
      facts.put(LockNodes.LOCAL_LOCK, LockNodes.localLock(request));
      facts.put(WorkingDirectory.FACT, request.workingDirectory().path().toString());
    }
    // The mark takes a tenth of a second, and nobody can resume a practice run or a read-only one.
    var secrets = request.practice().isPresent() || request.isReadOnly()
        ? Optional.<String>empty()
        : SecretMark.of(bound, facts).map(SecretMark::text);
    var opened = new Entry.Opened(now, JournalFile.FORMAT, ThisProcess.upg(), RunIdentity.of(bound), facts, secrets);
    var file = folder.begin(opened);
    var record = RunRecord.of(folder, List.of(opened), false);
    return new RunJournal(folder, file,
        new Recording(writer.apply(file), History.none(), request.isReadOnly() ? "" : folder.name() + "-1",
            new Instructions(false, false, Entry.Edited.Choice.DEFAULT, false, RunRequest.givenUp(request.facts()),
                Instructions.Extent.ALL),
            List.of(),
            selector(folder), record.secretOptions()),
        "run", Optional.empty(), Optional.empty(), record);
  }

  /** Stands in for the name of a cluster that has none. */
  private static String describeCluster(Bound bound) {
    var hosts = bound.nodes()
        .map(node -> bound.address(node).local() ? node.name() : RunIdentity.address(bound.address(node))).distinct()
        .toList();
    return "(" + (hosts.isEmpty() ? "no nodes" : hosts.getFirst()) + (hosts.size() > 1 ? " +" + (hosts.size() - 1) : "")
        + ")";
  }

  static RunJournal resume(Continuation continuation, OpenJournal file, Map<String, String> facts,
      Optional<AcceptedChanges> accepted, Function<Journal, Journal> writer) {
    var folder = continuation.folder();
    var recorded = continuation.contents().entries();
    var entries = accepted.map(changes -> Renumbering.revised(recorded, changes.entry())).orElse(recorded);
    // A store may lose entries, and a job name must never be used twice.
    long process = file instanceof StoreJournal stored
        ? stored.fence()
        : 1 + entries.stream().filter(Entry.Began.class::isInstance).count();
    return new RunJournal(folder, file,
        new Recording(writer.apply(file), History.of(entries, continuation.instructions().rerun()),
            folder.name() + "-" + process, continuation.instructions(),
            accepted.map(AcceptedChanges::lines).orElse(List.of()), selector(folder),
            continuation.record().secretOptions(facts)),
        // The options of a command count only once it is accepted.
        continuation.how(), continuation.isOnlyHarmful() ? Optional.empty() : Optional.of(facts), accepted,
        continuation.record());
  }

  private static String selector(RunFiles run) {
    return run.storeOption().isEmpty() ? "" : " " + run.name() + run.storeOption();
  }

  /** This process works on the run from now on. */
  void began(Instant now) throws IOException {
    if (accepted.isPresent()) {
      accepted.get().sources().write(folder, accepted.get().number());
      recording.journal().keep(accepted.get().entry());
    }
    recording.journal()
        .keep(new Entry.Began(now, how, System.getProperty("user.name"), ThisProcess.machine(), ProcessHandle.current()
            .pid(), facts));
  }

  /** Nothing was run: a run that is only begun now never was. */
  void refused() throws IOException {
    file.close();
    if (recording.history().isEmpty()) {
      folder.delete();
    }
  }

  /** What the run has come to. */
  RunRecord record() throws IOException {
    return RunRecord.of(folder, file.entries(), false);
  }

  @Override
  public void close() throws IOException {
    file.close();
  }
}
