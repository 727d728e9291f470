package dev.upg.run.session;

import dev.upg.run.bind.Bound;
import dev.upg.run.builtin.LocalFiles;
import dev.upg.run.history.RunRecord;
import dev.upg.run.journal.Entry;
import dev.upg.run.journal.JournalFile;
import dev.upg.run.journal.RunFiles;
import dev.upg.run.journal.Sources;
import dev.upg.run.state.Instructions;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * A run that an earlier process began.
 *
 * @param acceptChanges go on although the playbook, inventory or parameters differ
 * @param revisions the sources that it started with, then those of each accepted change
 * @param record what its journal says
 */
public record Continuation(RunFiles folder, JournalFile.Contents contents, Instructions instructions,
    boolean acceptChanges, List<Sources> revisions, RunRecord record) {
  /** Reads the run as it is now. */
  public static Continuation of(RunFiles run, boolean aborting, boolean acceptChanges, boolean rerun)
      throws IOException {
    var contents = run.contents();
    return of(new RunRecord.Reading(contents, RunRecord.of(run, contents.entries(), false)), aborting, acceptChanges,
        rerun);
  }

  static Continuation of(RunRecord.Reading reading, boolean aborting, boolean acceptChanges, boolean rerun)
      throws IOException {
    var run = reading.record().folder();
    var contents = reading.contents();
    var revisions = new ArrayList<Sources>();
    for (int i = 0; i <= contents.revisions().size(); i++) {
      revisions.add(Sources.read(run, i));
    }
    return new Continuation(run, contents, Instructions.of(aborting, rerun), acceptChanges, revisions, reading.record())
        .deciding(Entry.Edited.Choice.DEFAULT, Map.of());
  }

  /** @param givenUp the reason for each node that is dead for good */
  public Continuation deciding(Entry.Edited.Choice edited, Map<String, String> givenUp) {
    // The first process may have ended before it recorded its own.
    var all = new LinkedHashMap<>(RunRequest.givenUp(contents.opened().facts()));
    record().givenUp().forEach(recorded -> all.remove(recorded.node()));
    all.putAll(givenUp);
    return new Continuation(folder, contents,
        new Instructions(aborting(), instructions.rerun(), edited, !acceptChanges, all, instructions.extent()),
        acceptChanges, revisions, record);
  }

  /** To restore what a failure would have restored, before a rollback. */
  public Continuation restoring() {
    return restoring(Instructions.Extent.AS_AFTER_FAILURE, acceptChanges);
  }

  private Continuation restoring(Instructions.Extent extent, boolean acceptsChanges) {
    return new Continuation(folder, contents,
        new Instructions(true, false, Entry.Edited.Choice.DEFAULT, false, instructions.givenUp(), extent),
        acceptsChanges, revisions, record);
  }

  /** To restore its harmful scopes and nothing else. That needs the recorded sources and inputs, so it accepts no change. */
  public Continuation onlyHarmful() {
    return restoring(Instructions.Extent.HARMFUL, false);
  }

  public boolean isOnlyHarmful() {
    return instructions.isOnlyHarmful();
  }

  /** The same, as the run is now. */
  public Continuation readAgain() throws IOException {
    var now = of(folder, aborting(), acceptChanges, instructions.rerun()).deciding(instructions.edited(),
        instructions.givenUp());
    return instructions.keepsOpen() ? now.restoring(instructions.extent(), acceptChanges) : now;
  }

  public boolean aborting() {
    return instructions.aborting();
  }

  /** The nodes that are given up, now or earlier. */
  public Set<String> givenUp() {
    return allGivenUp().keySet();
  }

  /** The same with the reasons. */
  public Map<String, String> allGivenUp() {
    var reasons = new LinkedHashMap<>(instructions.givenUp());
    record().givenUp().forEach(node -> reasons.putIfAbsent(node.node(), node.reason()));
    return reasons;
  }

  /** The names of all nodes that the run has had. */
  public List<String> nodes() {
    return identities().flatMap(identity -> RunIdentity.nodes(identity).stream()).distinct().toList();
  }

  /** The names of the nodes that a group of the playbook has now. */
  public List<String> nodes(String group) {
    return List.of(identity().getOrDefault("group " + group, "").split(" ", -1));
  }

  /** Groups keep the order that the run began with, so that {@code kv[0]} stays the same node. */
  Bound inOrder(Bound bound) {
    return bound.inOrder(group -> identities()
        .flatMap(identity -> Stream.of(identity.getOrDefault("group " + group, "").split(" "))).toList());
  }

  Stream<Map<String, String>> identities() {
    return Stream.concat(Stream.of(contents.opened().identity()),
        contents.revisions().stream().map(Entry.Revised::identity));
  }

  /** By name, the old SHA-256 of each local file that has other content now. A missing one fails only when it is needed. */
  Map<String, String> replacedFiles() {
    return aborting() ? Map.of() : LocalFiles.OF_PROCESS.changed(record.files());
  }

  String how() {
    return switch (instructions.extent()) {
      case ALL -> aborting() ? "abort" : "resume";
      case AS_AFTER_FAILURE -> "rollback";
      case HARMFUL -> "restore";
    };
  }

  /** What the run is of: as it began, or as a person accepted last. */
  Map<String, String> identity() {
    return contents.identity();
  }

  public Sources sources() {
    return revisions.getLast();
  }

  /** One sentence for each thing that isn't as the run has it. */
  List<String> differences(Bound bound) {
    var revisions = contents.revisions();
    var secrets = revisions.isEmpty() ? contents.opened().secrets() : revisions.getLast().secrets();
    var differences = new ArrayList<>(RunIdentity.differences(identity(), sources(), bound));
    differences.addAll(new NodeChanges(identity(), RunIdentity.of(bound), record.nodes(), record.scopes()).told());
    secrets.flatMap(SecretMark::parse).flatMap(mark -> mark.difference(bound)).ifPresent(differences::add);
    replacedFiles().keySet()
        .forEach(file -> differences.add("the content of `" + file + "` changed after the run used it"));
    return differences;
  }
}
