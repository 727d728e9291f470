package dev.upg.clusters.script;

import dev.upg.practice.HostProcesses;
import dev.upg.transport.host.ShellQuote;
import java.io.File;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * A request of a script that waits for its answer. Closing it lets the script see the end of the answer; until then its
 * answer stays readable.
 */
public final class Request implements AutoCloseable {
  private static final String OWNER = "owner";
  private static final String ANSWER = "answer";
  private static final List<String> FILES = List.of("words", "in", "out", "stopping", "answered");

  private final long pid;
  /** Unlike the PID, it never names a later process. */
  private final Optional<ProcessHandle> process;
  private final Path folder;
  private final List<String> words;
  private final RandomAccessFile answer;
  private boolean isClosed;

  Request(Path folder) throws IOException {
    this.pid = owner(folder).orElseThrow(() -> new NoSuchFileException(folder.toString()));
    this.process = ProcessHandle.of(pid);
    this.folder = folder;
    this.words = Files.readAllLines(folder.resolve("words"));
    this.answer = new RandomAccessFile(existing(folder.resolve(ANSWER)), "rw");
  }

  /** The process whose request is in a folder; none in one that is ready for the next. */
  static Optional<Long> owner(Path folder) {
    try {
      var name = folder.getFileName().toString();
      var pid = name.matches("\\d+") ? name : Files.readString(folder.resolve(OWNER)).strip();
      return pid.isEmpty() ? Optional.empty() : Optional.of(Long.valueOf(pid));
    } catch (IOException e) {
      return Optional.empty();
    }
  }

  /** Opening for writing would create a file when the script has just removed its fifo. */
  private static File existing(Path fifo) throws IOException {
    fifo.getFileSystem().provider().checkAccess(fifo);
    return fifo.toFile();
  }

  public long pid() {
    return pid;
  }

  /** SIGTERM, if the script still runs. */
  void terminate() {
    process.ifPresent(ProcessHandle::destroy);
  }

  /** SIGKILL, if the script still runs. */
  void kill() {
    process.ifPresent(ProcessHandle::destroyForcibly);
  }

  public List<String> words() {
    return words;
  }

  /** What the script read from its own input. */
  public String input() throws IOException {
    return new String(Files.readAllBytes(folder.resolve("in")), StandardCharsets.UTF_8);
  }

  /** Whether the script has left a file of this name. */
  public boolean has(String file) {
    return Files.exists(folder.resolve(file));
  }

  /** Only as long as the folder is the script's: after that it may be another one's. */
  public synchronized void write(String file, String text) throws IOException {
    if (isClosed) {
      throw new NoSuchFileException(folder.resolve(file).toString());
    }
    Files.writeString(folder.resolve(file), text);
  }

  /** Has the {@code answer} of {@code ask.sh} print these and exit. It sources the file, and so starts no process. */
  public void finish(String stdout, String stderr, int code) throws IOException {
    write("out", "printf %s " + ShellQuote.word(stderr) + " >&2\nprintf %s " + ShellQuote.word(stdout) + "\n");
    answer(String.valueOf(code));
  }

  public void answer(String line) throws IOException {
    answer.write((line + "\n").getBytes(StandardCharsets.UTF_8));
  }

  /** Whether the script still waits or works. */
  public boolean isOpen() {
    return Files.exists(folder) && HostProcesses.isAlive(pid);
  }

  /** Closes it and removes what its script left behind: the folder, too, unless it was kept ready and is so again. */
  public void discard() {
    close();
    try {
      for (var file : FILES) {
        Files.deleteIfExists(folder.resolve(file));
      }
      if (!Files.deleteIfExists(folder.resolve(OWNER))) {
        Files.deleteIfExists(folder.resolve(ANSWER));
        Files.deleteIfExists(folder);
      }
    } catch (IOException e) {
      // Something was written to it at this moment; the folder goes with the cluster's.
      return;
    }
  }

  @Override
  public synchronized void close() {
    isClosed = true;
    try {
      answer.close();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
