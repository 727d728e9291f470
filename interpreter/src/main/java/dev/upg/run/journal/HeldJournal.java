package dev.upg.run.journal;

import java.io.IOException;
import java.nio.file.Path;

/** Another process works on the run. */
public final class HeldJournal extends IOException {
  private final String advice;

  /** @param file the run's journal */
  public HeldJournal(Path file) {
    super("another process is using this run: " + file);
    var run = file.getParent().getFileName().toString();
    advice = "Another process is using run " + run + ". Run `upg show " + run
        + "` to see which one and how to stop it.";
  }

  public HeldJournal(String advice) {
    super(advice);
    this.advice = advice;
  }

  /** For whoever wanted the run, too. */
  public String advice() {
    return advice;
  }
}
