package dev.upg.run.session;

import dev.upg.language.source.FileErrors;
import dev.upg.run.journal.DamagedJournal;
import dev.upg.run.journal.HeldJournal;
import dev.upg.run.journal.JournalFile;
import dev.upg.run.journal.RunFolder;
import dev.upg.run.journal.RunRecord;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** The runs that were begun in this folder. */
public final class EarlierRuns {
  private final Path directory;

  public EarlierRuns(Path directory) {
    this.directory = directory;
  }

  /** There is no such run, or it can't be used; the message is for the user. */
  public static final class Unavailable extends Exception {
    private Unavailable(String message) {
      super(message, null, false, false);
    }
  }

  /**
   * A run whose journal can't be relied upon has a reason instead of a record.
   *
   * @param word what is the matter in one word: {@code damaged}, {@code unknown} for another upg's, {@code unreadable}
   * @param before what the journal says up to its damage
   */
  public record Found(RunFolder folder, Optional<RunRecord> record, String word, String damage,
      Optional<RunRecord> before) {}

  /** Without those that never got the cluster. */
  public List<Found> all() throws IOException {
    return RunFolder.all(directory).stream().map(EarlierRuns::read).filter(EarlierRuns::gotTheCluster)
        .toList();
  }

  /** The same without those that have come to a good end. */
  List<Found> unfinished() throws IOException {
    return RunFolder.all(directory).stream().filter(folder -> !JournalFile.isOver(folder.journal()))
        .map(EarlierRuns::read).filter(EarlierRuns::gotTheCluster).toList();
  }

  private static boolean gotTheCluster(Found run) {
    return run.record().filter(record -> record.processes().isEmpty()).isEmpty();
  }

  /** The run of this name, or with a name that begins so; without a name the latest one. */
  public Found find(Optional<String> name) throws Unavailable {
    if (name.filter(String::isBlank).isPresent()) {
      throw new Unavailable("The run name is empty: pass a name, or omit it to use the latest run");
    }
    List<Found> runs;
    try {
      runs = RunFolder.all(directory).stream().filter(folder -> folder.name().startsWith(name.orElse("")))
          .map(EarlierRuns::read).filter(EarlierRuns::gotTheCluster).limit(name.isPresent() ? Long.MAX_VALUE : 1)
          .toList();
    } catch (IOException e) {
      throw new Unavailable(unreadable(e));
    }
    if (runs.isEmpty() || name.isPresent() && runs.size() > 1) {
      throw new Unavailable(runs.isEmpty()
          ? (name.isPresent() ? "Run `" + name.get() + "` not found" : "No runs found")
              + "; `upg runs` lists the runs started in the current directory"
          : "More than one run starts with `" + name.get() + "`: use a longer prefix");
    }
    return runs.getFirst();
  }

  /** Says that nobody knows which runs there are. */
  public String unreadable(IOException e) {
    return "Can't read the runs in `" + directory.resolve(".upg/runs") + "`: " + FileErrors.reason(e);
  }

  public static Found read(RunFolder folder) {
    try {
      return new Found(folder, Optional.of(RunRecord.of(folder)), "", "", Optional.empty());
    } catch (DamagedJournal e) {
      return new Found(folder, Optional.empty(), e.isForeign() ? "unknown" : "damaged", e.getMessage(),
          Optional.of(e.before()).filter(entries -> !entries.isEmpty()).map(entries -> RunRecord.of(folder, entries,
              false)));
    } catch (IOException e) {
      return new Found(folder, Optional.empty(), "unreadable", "can't read its journal " + folder.journal() + ": "
          + FileErrors.reason(e), Optional.empty());
    }
  }

  /**
   * What it takes to go on with a run.
   *
   * @throws Unavailable when that isn't possible
   * @throws HeldJournal when another process works on it
   */
  public Continuation continuation(Optional<String> name, boolean aborting, boolean acceptChanges, boolean rerun)
      throws IOException, Unavailable {
    var found = find(name);
    var run = found.folder().name();
    if (found.record().isEmpty()) {
      throw new Unavailable("Run " + run + " can't be continued: " + found.damage());
    }
    var record = found.record().get();
    var reason = switch (record.state()) {
      case SUCCEEDED -> "it already succeeded";
      case ABORTED -> "it was aborted";
      case RUNNING -> throw new HeldJournal(found.folder().journal());
      case FAILED, STOPPED, DIED -> record.opened().facts().containsKey("practice")
          ? "its practice cluster no longer exists; start a new run"
          : "";
    };
    if (!reason.isEmpty()) {
      throw new Unavailable("Run " + run + " can't be " + (aborting ? "aborted" : "resumed") + ": " + reason);
    }
    return new Continuation(found.folder(), JournalFile.read(found.folder().journal()),
        aborting, acceptChanges, rerun);
  }
}
