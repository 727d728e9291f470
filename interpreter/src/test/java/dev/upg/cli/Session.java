package dev.upg.cli;

import dev.upg.cli.options.RunOptions;
import dev.upg.cli.running.Parts;
import dev.upg.cli.terminal.ActivityLine;
import dev.upg.cli.terminal.Environment;
import dev.upg.cli.terminal.TerminalSize;
import dev.upg.run.clock.Clock;
import dev.upg.run.journal.Journal;
import java.io.ByteArrayInputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;

/** Runs commands as a shell would, in a folder of their own, and keeps what they print. */
public final class Session {
  private final Path folder;
  private final Map<String, String> variables = new HashMap<>();
  private Parts parts = new QuickHashes();
  private UnaryOperator<Journal> journals = UnaryOperator.identity();
  private Runnable audit = () -> {};
  private byte[] input = {};
  private boolean isTerminal;
  private boolean keepsProgress;
  private Optional<Iterator<String>> answers = Optional.empty();

  public Session(Path folder) {
    this.folder = folder;
    variables.put("TMPDIR", folder.toString());
    variables.put("UPG_LOCK_DIR", folder.toString());
    // A real shell at the failure prompt would read the test runner's input, and never exit.
    variables.put("SHELL", "/bin/true");
  }

  /** Deriving a run's key takes over a second of CPU time in each command. */
  private class QuickHashes extends Parts {
    @Override
    protected Journal journal(Journal file) {
      return journals.apply(file);
    }

    @Override
    public Optional<Integer> hashRounds() {
      return Optional.of(1);
    }
  }

  /** What came of a command. */
  public record Result(int code, String out, String err) {
    /** What it printed, both streams. */
    public String seen() {
      return out + err;
    }

    /** All of it in one text, for golden files. */
    String shown(String command) {
      return "$ upg " + command + "\n" + out + err + "exit " + code + "\n";
    }
  }

  /** Somebody at the terminal gives these answers, then leaves. */
  public Session answering(String... texts) {
    return answering(List.of(texts).iterator());
  }

  Session answering(Iterator<String> texts) {
    answers = Optional.of(texts);
    return this;
  }

  /** The output goes to a terminal of 80 by 24, without colors. */
  Session onTerminal() {
    isTerminal = true;
    return with("TERM", "xterm").with("NO_COLOR", "1");
  }

  /** The result has the lines with which every resume starts, too. */
  Session withProgress() {
    keepsProgress = true;
    return this;
  }

  /** What comes on stdin. */
  Session reading(String text) {
    return reading(text.getBytes(StandardCharsets.UTF_8));
  }

  Session reading(byte[] bytes) {
    input = bytes;
    return this;
  }

  /** An environment variable. */
  public Session with(String name, String value) {
    variables.put(name, value);
    return this;
  }

  Session withSlowHashes() {
    parts = new Parts();
    return this;
  }

  /** Deriving a key fails. */
  Session withoutKey() {
    parts = new Parts() {
      @Override
      public Optional<Integer> hashRounds() {
        return Optional.of(0);
      }
    };
    return this;
  }

  /** Shares the clock of a practice cluster that the test started. */
  public Session on(Clock shared) {
    parts = new QuickHashes() {
      @Override
      public Clock clock(Optional<RunOptions.Practice> practice) {
        return shared;
      }
    };
    return this;
  }

  /** Wraps the journal of each run, and makes an assertion after each command. */
  public Session auditing(UnaryOperator<Journal> wrapper, Runnable assertion) {
    journals = wrapper;
    audit = assertion;
    return this;
  }

  public Result run(String... arguments) {
    var out = new StringWriter();
    var err = new StringWriter();
    int code = Main.execute(environment(new PrintWriter(out), new PrintWriter(err)), parts, arguments);
    audit.run();
    ScreenRule.assertOn(List.of(arguments), out + "\n" + err, folder);
    return new Result(code, out.toString(),
        keepsProgress
            ? err.toString()
            : err.toString().replaceAll("(?m)^Connecting to the nodes…\n", ""));
  }

  Environment environment(PrintWriter out, PrintWriter err) {
    return new Environment(out, err, folder, name -> Optional.ofNullable(variables.get(name)), isTerminal, isTerminal,
        true,
        new TerminalSize(() -> TerminalSize.USUAL), answers.map(left -> () -> left.hasNext() ? left.next() : null),
        new ByteArrayInputStream(input), ActivityLine.none());
  }
}
