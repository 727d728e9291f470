package dev.upg.transport.shell;

import dev.upg.transport.host.Awake;
import dev.upg.transport.host.Command;
import dev.upg.transport.host.CommandResult;
import dev.upg.transport.host.HostFailure;
import dev.upg.transport.host.OutputListener.Stream;
import dev.upg.transport.host.Repl;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.EnumMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** One open {@link Repl}. Its input ends, and so it exits, when it is idle, when its connection closes, and when upg dies. For one thread at a time. */
final class ReplProcess {
  /** Longer than the usual interval of a wait, and short enough not to keep one of the server's few sessions from other commands. */
  private static final long IDLE_SECONDS = 45;

  private record Line(Stream stream, String text) {}

  private final Repl repl;
  private final Input input = new Input();
  /** An empty element says that the program has exited. */
  private final BlockingQueue<Optional<Line>> lines = new LinkedBlockingQueue<>();
  private final Thread thread;
  private volatile boolean isOpen = true;
  private CommandResult banner = new CommandResult(0, "", "", false, Duration.ZERO);

  /** Starts the program. */
  ReplProcess(Command program, CommandSupervisor supervisor) {
    this.repl = program.repl().orElseThrow();
    this.thread = Thread.ofPlatform().daemon().name("upg-repl").start(() -> run(program, supervisor));
  }

  private void run(Command program, CommandSupervisor supervisor) {
    try {
      supervisor.run(program, Optional.of(input), (stream, text) -> lines.add(Optional.of(new Line(stream, text))));
    } catch (HostFailure | InterruptedException | RejectedExecutionException e) {
      // The command is repeated in a process of its own, which reports whatever is still wrong.
      return;
    } finally {
      input.close();
      lines.add(Optional.empty());
    }
  }

  boolean isOpen() {
    return isOpen;
  }

  /** Reads what the program prints at its start, which is part of every result. */
  boolean awaitBanner(Duration timeout) throws InterruptedException {
    try {
      var first = request("", Awake.nanoTime(), timeout);
      first.ifPresent(output -> banner = output);
      return first.isPresent();
    } catch (TimeoutException e) {
      return false;
    }
  }

  /**
   * @param start the {@link Awake#nanoTime} from which the timeout counts
   * @return empty when the program exited first, or printed more than a result holds
   */
  Optional<CommandResult> request(String text, long start, Duration timeout)
      throws InterruptedException, TimeoutException {
    var terminated = text.isEmpty() || text.endsWith("\n") ? text : text + "\n";
    input.pieces.add((terminated + repl.marker()).getBytes(StandardCharsets.UTF_8));
    var ends = new EnumMap<>(Map.of(Stream.STDOUT, Pattern.compile(repl.stdoutEnd()), Stream.STDERR,
        Pattern.compile(repl.stderrEnd())));
    var output = Map.of(Stream.STDOUT, new StringBuilder(banner.stdout()), Stream.STDERR,
        new StringBuilder(banner.stderr()));
    while (!ends.isEmpty()) {
      var next = lines.poll(timeout.toNanos() - (Awake.nanoTime() - start), TimeUnit.NANOSECONDS);
      if (next == null && Awake.nanoTime() - start < timeout.toNanos()) {
        continue;
      }
      if (next == null) {
        throw new TimeoutException();
      }
      if (next.isEmpty() || output.get(next.get().stream).length() > CommandResult.KEPT_CHARACTERS) {
        return Optional.empty();
      }
      var line = next.get();
      var end = Optional.ofNullable(ends.get(line.stream)).map(pattern -> pattern.matcher(line.text))
          .filter(Matcher::find);
      // A response may lack its last newline.
      output.get(line.stream).append(end.map(found -> line.text.substring(0, found.start()))
          .orElse(line.text + (line.text.length() < StreamText.LONGEST_PIECE ? "\n" : "")));
      end.ifPresent(found -> ends.remove(line.stream));
    }
    return Optional.of(new CommandResult(0, output.get(Stream.STDOUT).toString(), output.get(Stream.STDERR).toString(),
        false, Duration.ofNanos(Awake.nanoTime() - start)));
  }

  /** Ends its processes, as those of any interrupted command. */
  void kill() throws InterruptedException {
    thread.interrupt();
    thread.join();
  }

  /** The requests as one stream. An empty piece ends it. */
  private final class Input extends PieceStream {
    private final BlockingQueue<byte[]> pieces = new LinkedBlockingQueue<>();

    @Override
    protected byte[] next() throws InterruptedException {
      return isOpen ? Objects.requireNonNullElse(pieces.poll(IDLE_SECONDS, TimeUnit.SECONDS), END) : END;
    }

    @Override
    public void close() {
      isOpen = false;
      pieces.add(END);
    }
  }
}
