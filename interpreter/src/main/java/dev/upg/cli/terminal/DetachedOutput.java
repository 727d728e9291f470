package dev.upg.cli.terminal;

import dev.upg.run.journal.RunFiles;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.OutputStreamWriter;
import java.io.PrintWriter;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.Optional;

/** What a detached process prints: to the process that started it until its run has begun, then into the run's folder. */
public final class DetachedOutput extends Writer {
  /** The last character for the process that started it. */
  public static final char BEGUN = '\u0004';

  private Writer target = new OutputStreamWriter(new FileOutputStream(FileDescriptor.out), Charset.defaultCharset());

  private final boolean isPractice;
  private boolean isDetached;

  public DetachedOutput(boolean isPractice) {
    this.isPractice = isPractice;
  }

  /** The same surroundings, with this for both streams, and nobody there to ask. */
  public Environment in(Environment environment) {
    var out = new PrintWriter(this);
    return new Environment(out, out, environment.directory(), environment.variable(), false, false, environment
        .unicode(), environment.size(), Optional.empty(), environment.in());
  }

  /** Tells how to follow the run, and goes on in its folder. */
  public synchronized void begun(RunFiles folder) {
    var name = folder.name();
    long process = ProcessHandle.current().pid();
    var next = isPractice || folder.isReadOnly()
        ? "It can't be resumed."
        : "Continue with `upg resume " + name + folder.storeOption() + "`.";
    try {
      target.write("""
          Run %1$s continues in the background as process %2$d.
            Follow it:  upg show %1$s%3$s --follow
            Stop it:    kill %2$d   (same as Ctrl-C)
          It can't prompt, so it stops at a question or a failure. %4$s
          """.formatted(name, process, folder.storeOption(), next) + (isDetached ? "" : BEGUN));
      isDetached = true;
      target.close();
      // On its descriptor, too, nobody reads any more.
      new FileOutputStream(FileDescriptor.err).close();
      folder.remove(RunFiles.OUTPUT);
      target = new OutputStreamWriter(folder.append(RunFiles.OUTPUT), StandardCharsets.UTF_8);
    } catch (IOException e) {
      throw new UncheckedIOException("can't write the run's output", e);
    }
  }

  @Override
  public synchronized void write(char[] text, int from, int length) throws IOException {
    target.write(text, from, length);
  }

  @Override
  public synchronized void flush() throws IOException {
    target.flush();
  }

  @Override
  public synchronized void close() throws IOException {
    target.close();
  }
}
