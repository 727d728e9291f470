package dev.upg.cli.terminal;

import dev.upg.run.journal.RunFiles;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.OutputStreamWriter;
import java.io.PrintWriter;
import java.io.UncheckedIOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.Optional;

/** What a detached process prints: to the process that started it until its run has begun, then into the run's folder. */
public final class DetachedOutput extends PrintWriter {
  /** The last character for the process that started it. */
  public static final char BEGUN = '\u0004';

  private final boolean isPractice;
  private boolean isDetached;

  public DetachedOutput(boolean isPractice) {
    super(new OutputStreamWriter(new FileOutputStream(FileDescriptor.out), Charset.defaultCharset()));
    // Nothing is printed while `begun` replaces the target.
    this.lock = this;
    this.isPractice = isPractice;
  }

  /** The same surroundings, with this for both streams, and nobody there to ask. */
  public Environment in(Environment environment) {
    return new Environment(this, this, environment.directory(), environment.variable(), false, false, environment
        .unicode(), environment.size(), Optional.empty(), environment.in(), ActivityLine.none());
  }

  /** Tells how to follow the run, and goes on in its folder. */
  public synchronized void begun(RunFiles folder) {
    var name = folder.name();
    long process = ProcessHandle.current().pid();
    var next = isPractice || folder.isReadOnly()
        ? "It can't be resumed."
        : "Continue with `upg resume " + name + folder.storeOption() + "`.";
    try {
      out.write("""
          Run %1$s continues in the background as process %2$d.
            Follow it:  upg show %1$s%3$s --follow
            Stop it:    kill %2$d   (same as Ctrl-C)
          It can't prompt, so it stops at a question or a failure. %4$s
          """.formatted(name, process, folder.storeOption(), next) + (isDetached ? "" : BEGUN));
      isDetached = true;
      out.close();
      // On its descriptor, too, nobody reads any more.
      new FileOutputStream(FileDescriptor.err).close();
      folder.remove(RunFiles.OUTPUT);
      out = new OutputStreamWriter(folder.append(RunFiles.OUTPUT), StandardCharsets.UTF_8);
    } catch (IOException e) {
      throw new UncheckedIOException("can't write the run's output", e);
    }
  }
}
