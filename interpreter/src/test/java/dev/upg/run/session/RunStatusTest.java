package dev.upg.run.session;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.upg.language.diagnostic.Code;
import dev.upg.language.diagnostic.Diagnostic;
import dev.upg.run.event.RunEvent;
import java.time.Instant;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** What a second operator reads in the lock of a run that has failed. */
final class RunStatusTest {
  private final RunStatus status = new RunStatus();

  @BeforeEach
  void beginTurn() {
    status.on(new RunEvent.NodeStarted(Instant.EPOCH, "db-1", 1, 3));
  }

  @Test
  void aRunWaitsAtThePromptUntilItsOperatorDecides() {
    status.on(asked(true));
    assertEquals("waiting at the failure prompt; db-1", status.text());
    status.on(new RunEvent.Decided(Instant.EPOCH, Optional.of("db-1"), "restart", RunEvent.Decision.RETRY, ""));
    assertEquals("db-1", status.text());
  }

  @Test
  void aRunWithoutAnOperatorHasNoPrompt() {
    status.on(asked(false));
    assertEquals("db-1", status.text());
  }

  private static RunEvent asked(boolean person) {
    var failure = Diagnostic.error(Code.BUG, "The restart failed");
    return new RunEvent.Asked(Instant.EPOCH, Optional.of("db-1"), failure, person, Optional.empty());
  }
}
