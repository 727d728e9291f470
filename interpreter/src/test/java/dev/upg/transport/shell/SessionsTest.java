package dev.upg.transport.shell;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.upg.transport.host.HostFailure;
import dev.upg.transport.shell.Machine.Purpose;
import java.io.InputStream;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

/** What a server refuses is its limit: commands wait for each other where no further connection is to be had. */
final class SessionsTest {
  private static final HostFailure NO_LOGIN = new HostFailure.Unreachable("db-1", "ssh db-1", "no second login", null);

  /** A connection whose server allows so many sessions. */
  private static final class Limited implements SessionSource {
    private final AtomicInteger free;
    private boolean isClosed;

    private Limited(int sessions) {
      free = new AtomicInteger(sessions);
    }

    @Override
    public Session open() throws Refused {
      if (free.getAndUpdate(left -> Math.max(0, left - 1)) == 0) {
        throw new Refused("open failed");
      }
      return new Open(free, new CompletableFuture<>());
    }

    @Override
    public void close() {
      isClosed = true;
    }
  }

  private record Open(AtomicInteger free, CompletableFuture<Void> closed)
      implements
        SessionSource.Session,
        StartedCommand {
    @Override
    public StartedCommand start(String commandLine) {
      return this;
    }

    @Override
    public void close() {
      free.incrementAndGet();
      closed.complete(null);
    }

    @Override
    public void send(InputStream input) {}

    @Override
    public InputStream stdout() {
      return InputStream.nullInputStream();
    }

    @Override
    public InputStream stderr() {
      return InputStream.nullInputStream();
    }

    @Override
    public CompletableFuture<Ending> ended() {
      return new CompletableFuture<>();
    }

    @Override
    public Optional<Ending> ending() {
      return Optional.empty();
    }
  }

  private static Sessions over(SessionSource first, Sessions.Another another) {
    return new Sessions("db-1", first, another, 6, 3);
  }

  @Test
  void commandsTakeTurnsWhereThereIsNoSecondLogin() throws Exception {
    var logins = new AtomicInteger();
    var sessions = over(new Limited(1), () -> {
      logins.incrementAndGet();
      throw NO_LOGIN;
    });
    var first = sessions.start("", Purpose.WORK);
    try (var threads = Executors.newCachedThreadPool()) {
      var others = List.of(threads.submit(() -> run(sessions)), threads.submit(() -> run(sessions)));
      // Ending a command can't wait for its end; nor is a shell ahead of its command worth that.
      assertThrows(HostFailure.class, () -> sessions.start("", Purpose.ENDING));
      assertThrows(HostFailure.class, () -> sessions.start("", Purpose.AHEAD));
      assertTrue(others.stream().noneMatch(Future::isDone));
      first.close();
      for (var other : others) {
        assertEquals("run", other.get());
      }
    }
    assertEquals(1, logins.get());
  }

  private static String run(Sessions sessions) throws HostFailure, InterruptedException {
    sessions.start("", Purpose.WORK).close();
    return "run";
  }

  @Test
  void whatRunsOverAFurtherConnectionSurvivesTheFirstOne() throws Exception {
    var first = new Limited(1);
    var second = new Limited(1);
    var sessions = over(first, () -> second);
    sessions.start("", Purpose.WORK).close();
    assertTrue(!first.isClosed);
    var brief = sessions.start("", Purpose.WORK);
    var lasting = sessions.start("", Purpose.WORK);
    brief.close();
    sessions.retire();
    assertTrue(first.isClosed && !second.isClosed);
    lasting.close();
    assertTrue(second.isClosed);
  }

  @Test
  void furtherCommandsTakeFurtherConnections() throws Exception {
    var logins = new AtomicInteger();
    var sessions = over(new Limited(2), () -> {
      logins.incrementAndGet();
      return new Limited(2);
    });
    for (int i = 0; i < 5; i++) {
      sessions.start("", Purpose.WORK);
    }
    sessions.start("", Purpose.ENDING);
    assertEquals(2, logins.get());
  }
}
