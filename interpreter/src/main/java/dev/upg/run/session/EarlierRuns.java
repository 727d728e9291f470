package dev.upg.run.session;

import dev.upg.language.source.FileErrors;
import dev.upg.run.history.RunRecord;
import dev.upg.run.journal.DamagedJournal;
import dev.upg.run.journal.HeldJournal;
import dev.upg.run.journal.RunFiles;
import dev.upg.run.journal.RunStore;
import dev.upg.run.journal.StoreException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Finds and reads the runs of a store.
 *
 * @param reading is called before the requested run's journal is read, which may take a while
 */
public record EarlierRuns(RunStore store, Consumer<RunFiles> reading) {
  public EarlierRuns(RunStore store) {
    this(store, run -> {});
  }

  /** There is no such run, or it can't be used; the message is for the user. */
  public static final class Unavailable extends Exception {
    private final transient Optional<RunFiles> unfinished;

    private Unavailable(String message) {
      this(message, Optional.empty());
    }

    private Unavailable(String message, Optional<RunFiles> unfinished) {
      super(message, null, false, false);
      this.unfinished = unfinished;
    }

    /** The run that has to be continued or ended first. */
    public Optional<RunFiles> unfinished() {
      return unfinished;
    }
  }

  /**
   * A run whose journal can't be relied upon has a reason instead of a record.
   *
   * @param word what is the matter in one word: {@code damaged}, {@code unknown} for another upg's, {@code unreadable}
   * @param before what the journal says up to its damage
   */
  public record Found(RunFiles folder, Optional<RunRecord.Reading> reading, String word, String damage,
      Optional<RunRecord> before) {
    public Optional<RunRecord> record() {
      return reading.map(RunRecord.Reading::record);
    }
  }

  /** Empty for a run that never got the cluster. */
  public static Optional<Found> listed(RunFiles run) throws StoreException {
    return Optional.of(read(run)).filter(found -> found.record().filter(one -> one.processes().isEmpty()).isEmpty());
  }

  /** The run of this name, or with a name that begins so; without a name the latest one that isn't a void rollback, and a read-only one only if there is no other. */
  public Found find(Optional<String> name) throws Unavailable, StoreException {
    if (name.filter(String::isBlank).isPresent()) {
      throw new Unavailable("The run name is empty: pass a name, or omit it to use the latest run");
    }
    if (name.filter(text -> text.contains("://")).isPresent()) {
      throw new Unavailable("Expected a run name, found a URL; pass the store as `--store URL`");
    }
    var runs = new ArrayList<Found>();
    var rest = list(name.orElse("")).stream().sorted(Comparator.comparing(RunFiles::isReadOnly)).iterator();
    while (rest.hasNext() && runs.size() < (name.isPresent() ? 2 : 1)) {
      var run = rest.next();
      reading.accept(run);
      listed(run).filter(found -> name.isPresent() || found.record().filter(RunRecord::isVoidRollback).isEmpty())
          .ifPresent(runs::add);
    }
    if (runs.size() != 1) {
      throw new Unavailable(runs.isEmpty()
          ? (name.isPresent() ? "Run `" + name.get() + "` not found" : "No runs found")
              + store.cluster().map(cluster -> " for cluster `" + cluster + "`").orElse("") + "; `upg runs"
              + store.option()
              + "` lists the runs " + (store.isShared() ? "in the store" : "started in the current directory")
          : "More than one run starts with `" + name.get() + "`: use a longer prefix");
    }
    return runs.getFirst();
  }

  /** As {@link RunStore#list}, with a message for the user if a directory can't be read. */
  public List<RunFiles> list(String prefix) throws Unavailable, StoreException {
    try {
      return store.list(prefix);
    } catch (StoreException e) {
      throw e;
    } catch (IOException e) {
      throw new Unavailable("Can't read the runs in `" + store.location() + "`: " + FileErrors.reason(e));
    }
  }

  public static Found read(RunFiles folder) throws StoreException {
    try {
      return new Found(folder, Optional.of(RunRecord.read(folder)), "", "", Optional.empty());
    } catch (StoreException e) {
      throw e;
    } catch (DamagedJournal e) {
      return new Found(folder, Optional.empty(), e.isForeign() ? "unknown" : "damaged", e.getMessage(),
          Optional.of(e.before()).filter(entries -> !entries.isEmpty()).map(entries -> RunRecord.of(folder, entries,
              false)));
    } catch (IOException e) {
      return new Found(folder, Optional.empty(), "unreadable",
          "can't read its journal " + folder.describe(RunFiles.JOURNAL) + ": "
              + FileErrors.reason(e),
          Optional.empty());
    }
  }

  private void requireOneCluster(Optional<String> name) throws Unavailable {
    if (name.isEmpty() && store.isShared() && store.cluster().isEmpty()) {
      throw new Unavailable(
          "A store can hold the runs of many clusters: name the run, or pass `--cluster NAME`.\nupg: `upg runs"
              + store.option() + "` lists them.");
    }
  }

  /** A colleague may not know where the run started. */
  private void requireHere(Optional<String> name) throws Unavailable, StoreException {
    if (!store.isShared() && name.isEmpty() && list("").isEmpty()) {
      throw new Unavailable("No runs found in the current directory.\n"
          + "upg: If the run started elsewhere, add `-i INVENTORY`: its lock on the nodes says where, and what to type.");
    }
  }

  /**
   * The run to roll back: by default the latest that has changed a node. A rollback stands for the run that it undoes.
   *
   * @throws HeldJournal when another process works on it
   */
  public Continuation toRollBack(Optional<String> name, boolean acceptChanges) throws IOException, Unavailable {
    requireOneCluster(name);
    requireHere(name);
    var found = find(name.isPresent() ? name : lastChange());
    var run = found.folder().name();
    var record = found.record()
        .orElseThrow(() -> new Unavailable("Run " + run + " can't be rolled back: " + found.damage()
            + "\nupg: `upg show " + run + store.option()
            + "` has what can be read. Then run its rollback playbook with `upg run`."));
    if (record.state() == RunRecord.State.RUNNING) {
      throw found.folder().held();
    }
    if (record.isPractice()) {
      throw new Unavailable("Run " + run + " can't be rolled back: its practice cluster no longer exists; "
          + "start a new run with `--on-failure rollback`");
    }
    if (record.rollsBack().isEmpty()) {
      return Continuation.of(found.reading().orElseThrow(), true, acceptChanges, false);
    }
    if (record.state().canGoOn() && record.hasChangedNodes()) {
      throw new Unavailable("Run " + run + " is an unfinished rollback of run " + record.rollsBack().get()
          + "; continue it with `" + record.resume() + "`, or end it with `" + record.abort() + "` and try again",
          Optional.of(found.folder()));
    }
    return toRollBack(record.rollsBack(), acceptChanges);
  }

  /** A run that can't be read, or whose end is unknown, may have changed a node too. */
  private Optional<String> lastChange() throws IOException {
    for (var run : store.list("")) {
      if (!run.isReadOnly() && read(run).record().map(record -> !record.isPractice()
          && (record.hasChangedNodes() || record.isEndUnknown() || record.state() == RunRecord.State.RUNNING))
          .orElse(true)) {
        return Optional.of(run.name());
      }
    }
    return Optional.empty();
  }

  /**
   * What it takes to go on with a run.
   *
   * @throws Unavailable when that isn't possible
   * @throws HeldJournal when another process works on it
   */
  public Continuation continuation(Optional<String> name, boolean aborting, boolean acceptChanges, boolean rerun)
      throws IOException, Unavailable {
    requireOneCluster(name);
    requireHere(name);
    var found = find(name);
    var run = found.folder().name();
    var refusal = "Run " + run + " can't be " + (aborting ? "aborted" : "resumed") + ": ";
    if (found.folder().isReadOnly()) {
      throw new Unavailable(refusal + "its playbook is read-only and left nothing to finish; run it again");
    }
    var record = found.record()
        .orElseThrow(() -> new Unavailable("Run " + run + " can't be continued: " + found.damage()));
    return switch (record.state()) {
      case SUCCEEDED -> throw new Unavailable(refusal + "it already succeeded");
      case ABORTED -> throw new Unavailable(refusal + "it was aborted");
      case RUNNING -> throw found.folder().held();
      case FAILED, STOPPED, DIED -> {
        if (record.isPractice()) {
          throw new Unavailable(refusal + "its practice cluster no longer exists; start a new run");
        }
        yield Continuation.of(found.reading().orElseThrow(), aborting, acceptChanges, rerun);
      }
    };
  }
}
