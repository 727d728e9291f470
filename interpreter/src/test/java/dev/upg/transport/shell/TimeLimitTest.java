package dev.upg.transport.shell;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.upg.transport.host.Command;
import dev.upg.transport.host.HostFailure;
import dev.upg.transport.host.NodeScript;
import dev.upg.transport.host.OutputListener;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.Test;

/** A time limit is the command's own, not that of reading what it printed. */
final class TimeLimitTest {
  private static final Duration SHORT = Duration.ofMillis(1);

  /** The end of its output arrives only when somebody has asked whether it is over. */
  private static final class SlowMachine implements Machine {
    private final String state;
    private final CountDownLatch asked = new CountDownLatch(1);

    private SlowMachine(String state) {
      this.state = state;
    }

    @Override
    public String name() {
      return "slow";
    }

    @Override
    public boolean isFar() {
      return false;
    }

    @Override
    public StartedCommand start(String commandLine, Purpose purpose) {
      return commandLine.contains("upg-job") ? new Job() : new Answering();
    }

    /** A shell that is sent a script. */
    private final class Answering implements StartedCommand {
      private final CompletableFuture<byte[]> answer = new CompletableFuture<>();

      @Override
      public void send(InputStream input) throws IOException {
        var script = new String(input.readAllBytes(), StandardCharsets.UTF_8);
        boolean isState = script.contains(NodeScript.STATUS.text());
        answer.complete((isState
            ? "\n\1job " + state + "\n"
            : script.contains("upg-shell") ? "\n\1upg-shell sh/yes/given/external/\n" : "")
            .getBytes(StandardCharsets.UTF_8));
        if (isState) {
          asked.countDown();
        }
      }

      @Override
      public InputStream stdout() {
        return new ByteArrayInputStream(answer.join());
      }

      @Override
      public InputStream stderr() {
        return InputStream.nullInputStream();
      }

      @Override
      public CompletableFuture<Ending> ended() {
        return answer.thenApply(said -> new Ending.Exited(0));
      }

      @Override
      public Optional<Ending> ending() {
        return Optional.empty();
      }

      @Override
      public void close() {}
    }

    private final class Job implements StartedCommand {
      @Override
      public void send(InputStream input) {}

      @Override
      public InputStream stdout() {
        return new InputStream() {
          private final InputStream rest = new ByteArrayInputStream(
              "\1upg\nall of it\n".getBytes(StandardCharsets.UTF_8));

          @Override
          public int read() throws IOException {
            try {
              asked.await();
            } catch (InterruptedException e) {
              throw new InterruptedIOException();
            }
            return rest.read();
          }
        };
      }

      @Override
      public InputStream stderr() {
        return new ByteArrayInputStream("\1upg 1\n".getBytes(StandardCharsets.UTF_8));
      }

      @Override
      public CompletableFuture<Ending> ended() {
        return CompletableFuture.supplyAsync(() -> {
          try {
            asked.await();
          } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
          }
          return new Ending.Exited(0);
        }, Executors.newVirtualThreadPerTaskExecutor());
      }

      @Override
      public Optional<Ending> ending() {
        return asked.getCount() == 0 ? Optional.of(new Ending.Exited(0)) : Optional.empty();
      }

      @Override
      public void close() {}
    }
  }

  private static CommandRunner on(String state) throws Exception {
    return CommandRunner.on(new SlowMachine(state), Executors.newVirtualThreadPerTaskExecutor());
  }

  @Test
  void aCommandThatIsOverIsReadToItsEnd() throws Exception {
    var result = on("end 0/-").execute(Command.of("much", SHORT).asJob("j"), OutputListener.NONE);
    assertEquals(0, result.code());
    assertEquals("all of it\n", result.stdout());
  }

  @Test
  void aCommandThatRunsIsEnded() throws Exception {
    var runner = on("running 1/1/-");
    var failure = assertThrows(HostFailure.TimedOut.class,
        () -> runner.execute(Command.of("much", SHORT).asJob("j"), OutputListener.NONE));
    assertTrue(failure.timeout().equals(SHORT), failure.getMessage());
  }
}
