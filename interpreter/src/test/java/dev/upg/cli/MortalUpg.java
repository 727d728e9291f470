package dev.upg.cli;

import dev.upg.cli.options.RunOptions;
import dev.upg.cli.running.Parts;
import dev.upg.cli.terminal.Environment;
import dev.upg.run.clock.Clock;
import dev.upg.run.journal.Entry;
import dev.upg.run.journal.Journal;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;

/**
 * {@code upg} for tests that kill it. It gets a real SIGKILL right after journal entry number {@code upg.death}, not counting the opening one; or right
 * before it ({@code upg.death.when=before}); or {@code upg.death.delay} milliseconds later. Its clock is slow by {@code upg.behind}.
 */
public final class MortalUpg {
  private MortalUpg() {}

  public static void main(String[] arguments) {
    System.exit(Main.execute(Environment.ofProcess(), new MortalParts(), arguments));
  }

  private static final class MortalParts extends Parts {
    @Override
    public Clock clock(Optional<RunOptions.Practice> ignored) {
      return behind(Duration.parse(System.getProperty("upg.behind", "PT0S")), Clock.system());
    }

    @Override
    public Journal journal(Journal file) {
      return new MortalJournal(file);
    }
  }

  private static Clock behind(Duration behind, Clock clock) {
    return new Clock() {
      @Override
      public Instant now() {
        return clock.now().minus(behind);
      }

      @Override
      public void sleep(Duration duration) throws InterruptedException {
        clock.sleep(duration);
      }
    };
  }

  private static final class MortalJournal implements Journal {
    private final Journal journal;
    private final int last = Integer.getInteger("upg.death", 0);
    private final String when = System.getProperty("upg.death.when", "after");
    private final Optional<Integer> delay = Optional.ofNullable(Integer.getInteger("upg.death.delay"));
    private int entries;

    private MortalJournal(Journal journal) {
      this.journal = journal;
    }

    @Override
    public synchronized void write(Entry entry) throws IOException {
      mayDie(entry, () -> journal.write(entry));
    }

    @Override
    public synchronized void keep(Entry entry) throws IOException {
      mayDie(entry, () -> journal.keep(entry));
    }

    @Override
    public List<Entry> entries() throws IOException {
      return journal.entries();
    }

    private void mayDie(Entry entry, Writing writing) throws IOException {
      boolean dies = ++entries == last;
      if (dies && when.equals("before")) {
        die();
      }
      writing.run();
      if (dies && delay.isPresent()) {
        Clock.system().every(Duration.ofMillis(delay.get()), MortalJournal::die);
      } else if (dies) {
        die();
      }
    }

    /** Whoever writes an entry meanwhile waits. */
    private static void die() {
      try {
        new ProcessBuilder("kill", "-KILL", Long.toString(ProcessHandle.current().pid())).start();
        new CountDownLatch(1).await();
      } catch (IOException | InterruptedException e) {
        throw new IllegalStateException("this process can't kill itself", e);
      }
    }

    @FunctionalInterface
    private interface Writing { void run() throws IOException; }
  }
}
