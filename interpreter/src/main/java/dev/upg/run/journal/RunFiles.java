package dev.upg.run.journal;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.Optional;

/** The files of one run, in a directory or in a database. */
public interface RunFiles {
  String JOURNAL = "journal";
  String LOG = "run.log";
  /** What its processes did, each command and wait; missing in runs of a upg that didn't keep it. */
  String EVIDENCE = "evidence.jsonl";
  /** What a detached run prints. */
  String OUTPUT = "output";

  String name();

  /** Whether its playbook only reads. Such a run holds no lock, and is never resumed. */
  default boolean isReadOnly() {
    return false;
  }

  /** The absolute path of its directory, or the URL of its store without the password. */
  String location();

  /** What a command needs after the run's name to find it, with a leading space. Empty for a directory. */
  String storeOption();

  /** Names one of its files in a message. */
  String describe(String file);

  boolean exists(String file) throws IOException;

  /** Reading again at the end of the stream returns what has been appended since. */
  InputStream open(String file) throws IOException;

  /** Only for the process that has the journal open. */
  OutputStream append(String file) throws IOException;

  /** Creates or replaces a file. */
  void write(String file, byte[] bytes) throws IOException;

  void remove(String file) throws IOException;

  /** Whether a process is working on the run. */
  boolean isHeld() throws IOException;

  /** @throws DamagedJournal if the journal can't be trusted */
  JournalFile.Contents contents() throws IOException;

  /** A number that changes whenever the journal grows. */
  long journalSize() throws IOException;

  /** Its line in a list of runs, if that is known without reading the journal. */
  default Optional<RunSummary> summary() {
    return Optional.empty();
  }

  /** Starts the journal of a run that this process has just created. */
  OpenJournal begin(Entry.Opened opened) throws IOException;

  /** @throws HeldJournal if another process is working on the run, or has done so since {@code contents} was read */
  OpenJournal resume(JournalFile.Contents contents) throws IOException;

  /** Says who is working on the run. */
  HeldJournal held() throws IOException;

  void delete() throws IOException;
}
