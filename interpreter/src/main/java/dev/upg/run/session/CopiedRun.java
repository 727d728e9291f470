package dev.upg.run.session;

import dev.upg.run.history.RunRecord;
import dev.upg.run.journal.Entry;
import dev.upg.run.journal.JournalFile;
import dev.upg.run.journal.RunFiles;
import dev.upg.run.journal.RunFolder;
import dev.upg.run.journal.RunStore;
import dev.upg.run.lock.Holder;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;

/**
 * A run of another machine, made from the journal on its nodes in order to roll it back. It has a name of its own, so the lock keeps the two apart.
 * It has no sources: no code is ever taken from a node.
 */
public final class CopiedRun {
  private static final String ORIGIN = "copy-of";
  /** When the last process of the original began. */
  private static final String SINCE = "copy-since";

  private CopiedRun() {}

  public static String name(String origin) {
    return origin + "-copy";
  }

  /** The run that this one is a copy of. */
  public static Optional<String> origin(RunRecord run) {
    return Optional.ofNullable(run.opened().facts().get(ORIGIN));
  }

  /** Whether a lock or a record on a node was written by the original, before it was copied. */
  static boolean isOriginal(Holder holder, RunRecord copy) {
    try {
      return origin(copy).equals(Optional.of(holder.run()))
          && !Instant.parse(holder.since()).isAfter(Instant.parse(copy.opened().facts().getOrDefault(SINCE, "")));
    } catch (DateTimeException writtenByHand) {
      return false;
    }
  }

  /**
   * Writes the copy into a directory's runs, in place of an earlier one.
   *
   * @param forHere turns the options of a process on the other machine into those for this one
   */
  public static RunFiles create(Path directory, ForeignLocks.Fetched original,
      UnaryOperator<Map<String, String>> forHere) throws IOException {
    var text = new StringBuilder();
    var line = "";
    for (var entry : original.journal().lines()) {
      line = JournalFile.line(line, adapted(entry, original, forHere));
      text.append(line);
    }
    var folder = RunFolder.recreate(directory, name(original.holder().run()));
    folder.write(RunFiles.JOURNAL, text.toString().getBytes(StandardCharsets.UTF_8));
    return folder;
  }

  private static Entry adapted(Entry entry, ForeignLocks.Fetched original, UnaryOperator<Map<String, String>> forHere) {
    return switch (entry) {
      case Entry.Opened opened -> {
        var facts = new LinkedHashMap<>(forHere.apply(opened.facts()));
        facts.remove(LockNodes.LOCAL_LOCK);
        original.localLock().ifPresent(file -> facts.put(LockNodes.LOCAL_LOCK, file));
        facts.remove(WorkingDirectory.FACT);
        facts.put(ORIGIN, original.holder().run());
        facts.put(SINCE, original.holder().since());
        yield new Entry.Opened(opened.at(), opened.format(), opened.upg(), opened.identity(), facts, opened.secrets());
      }
      case Entry.Began began ->
        new Entry.Began(began.at(), began.how(), began.user(), began.host(), began.pid(), began.facts().map(forHere));
      case Entry.Revised revised -> new Entry.Revised(revised.at(), revised.identity(), revised.secrets(),
          revised.places(), revised.again(), revised.unsure(), revised.replacedFiles(), revised.facts().map(forHere));
      case Entry.Group group ->
        new Entry.Group(group.at(), group.parts().stream().map(part -> adapted(part, original, forHere)).toList());
      default -> entry;
    };
  }

  /** Deletes a copy under which nothing has been changed. The original still has the lock then, and may go on. */
  public static void discardIfUnused(RunFiles copy, RunStore store, JournalFile.Contents copied) throws IOException {
    var record = RunRecord.of(copy);
    boolean isUsed = !record.state().canGoOn()
        || copy.contents().lines().stream().skip(copied.lines().size()).flatMap(entry -> entry.parts().stream())
            .anyMatch(Entry.Intent.class::isInstance)
        || LaterRuns.of(record, store, Optional.empty()).runs().stream()
            .anyMatch(later -> later.rollsBack().equals(Optional.of(copy.name())) && !later.isVoidRollback());
    if (!isUsed) {
      copy.delete();
    }
  }
}
