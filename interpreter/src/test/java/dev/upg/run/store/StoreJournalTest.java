package dev.upg.run.store;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.upg.Thorough;
import dev.upg.run.journal.HeldJournal;
import dev.upg.run.journal.Moment;
import dev.upg.run.journal.RunFiles;
import dev.upg.run.journal.StoreException;
import dev.upg.run.store.postgres.FaultyRelay;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class StoreJournalTest extends StoreFixture {
  private static final Controller ANN = new Controller("ann", "", 1);

  /** A deferred trigger sees the setting that applies to the commit. */
  @ParameterizedTest
  @CsvSource({"off,on", "local,on", "remote_apply,remote_apply"})
  void commitsAreDurableWhateverTheServerDefault(String configured, String expected) throws Exception {
    client("ann").prepare();
    sql("""
        ALTER DATABASE %s SET synchronous_commit = %s;
        CREATE TABLE commits (setting text);
        CREATE FUNCTION note() RETURNS trigger SECURITY DEFINER LANGUAGE plpgsql
          AS $$ BEGIN INSERT INTO commits VALUES (current_setting('synchronous_commit')); RETURN NULL; END $$;
        CREATE CONSTRAINT TRIGGER note AFTER INSERT OR UPDATE ON upg.runs INITIALLY DEFERRED FOR EACH ROW EXECUTE FUNCTION note()"""
        .formatted(database.name(), configured));
    begin(client("ann")).close();
    resume(client("bo")).close();
    try (var connection = database.connect()) {
      assertEquals(List.of(expected),
          Database.rows(connection, "SELECT DISTINCT setting FROM commits", row -> row.getString(1)));
    }
  }

  @Test
  void statementsWhoseRepliesAreLostTakeEffectOnce() throws Exception {
    try (var relay = new FaultyRelay(database.server().port())) {
      var store = client(ANN, database.url(relay), LONG);
      relay.cutBeforeReplyTo("INSERT INTO upg.runs");
      var run = store.create(List.of("run").iterator()::next);
      try (var journal = run.begin(OPENED)) {
        relay.cutBeforeReplyTo("an entry");
        journal.keep(done("an entry"));
        relay.cutBeforeReplyTo("a log line");
        run.append(RunFiles.LOG).write(Database.bytes("a log line"));
      }
      relay.cutBeforeReplyTo("holder_lost OR");
      try (var journal = resume(store)) {
        assertEquals(2, journal.fence());
      }
      assertEquals(4, relay.lostReplies());
      assertEquals(List.of(OPENED, done("an entry")), stored());
      assertEquals("a log line", Database.text(run.open(RunFiles.LOG).readAllBytes()));
    }
  }

  @Thorough
  @Test
  void aConnectionThatHangsIsReplaced() throws Exception {
    try (var relay = new FaultyRelay(database.server().port());
        var journal = begin(
            client(ANN, database.url(relay), new StoreTimeouts(Duration.ofSeconds(15), LONG.outage())))) {
      relay.hang();
      journal.write(done("1"));
      assertTrue(notices.take().startsWith("The store is unavailable"));
      relay.restore();
      journal.keep(done("2"));
      assertEquals("The store is available again", notices.take());
      assertEquals(List.of(OPENED, BEGAN, done("1"), done("2")), stored());
    }
  }

  @Test
  void aStopDoesNotWaitForTheStore() throws Exception {
    var saved = new AtomicReference<String>();
    try (var relay = new FaultyRelay(database.server().port());
        var journal = begin(client(ANN, database.url(relay), LONG))) {
      relay.refuse();
      journal.write(new Moment.Stopping(Instant.EPOCH, "SIGTERM"));
      assertThrows(StoreException.class, () -> journal.keep(done("1")));
      assertEquals(StoreJournal.Saved.NOWHERE, journal.secure());
      journal.fallBackTo(text -> saved.compareAndSet(null, text));
      assertEquals(StoreJournal.Saved.IN_FALLBACK, journal.secure());
    }
    sql("UPDATE upg.runs SET lease_until = now()");
    try (var next = resume(client("bo"))) {
      assertEquals(0, next.recover(saved.get().substring(0, 40)));
      next.keep(BEGAN);
      assertEquals(0, next.recover(saved.get()), "entries that don't continue the journal are stale");
    }
  }

  @Test
  void entriesAndATakeoverThatAFailoverLostAreSentAgain() throws Exception {
    begin(client("ann")).close();
    sql("CREATE TABLE old_runs AS TABLE upg.runs; CREATE TABLE old_chunks AS TABLE upg.chunks");
    try (var journal = resume(client("bo"))) {
      journal.keep(done("1"));
      sql("DELETE FROM upg.runs; INSERT INTO upg.runs TABLE old_runs; INSERT INTO upg.chunks TABLE old_chunks");
      journal.keep(done("2"));
      sql("UPDATE upg.runs SET entries = 3; DELETE FROM upg.chunks WHERE number >= 3");
      journal.keep(done("3"));
      assertEquals(List.of(OPENED, BEGAN, done("1"), done("2"), done("3")), stored());
      assertEquals(2, notices.stream().filter(notice -> notice.contains("failover")).count());
    }
  }

  @Test
  void aTakeoverShutsOutTheFormerHolder() throws Exception {
    var first = begin(client("ann"));
    assertTrue(assertThrows(HeldJournal.class, () -> resume(client("bo"))).advice().contains("held by ann, process 1"));
    sql("UPDATE upg.runs SET lease_until = now()");
    try (var second = resume(client("bo"))) {
      assertTrue(second.predecessorMayBeAlive());
      assertEquals("it was taken over by bo, process 1",
          assertThrows(StoreException.class, () -> first.keep(done("late"))).getMessage());
      first.close();
      assertTrue(client("cy").run("run").isHeld());
      assertEquals(List.of(OPENED, BEGAN), stored());
    }
  }

  @Test
  void aJournalThatGrewAfterItWasReadIsNotResumed() throws Exception {
    var first = begin(client("ann"));
    var run = client("bo").run("run");
    var read = run.contents();
    first.keep(done("1"));
    first.close();
    assertThrows(HeldJournal.class, () -> run.resume(read));
  }

  @Test
  void onlyTheSameSystemKnowsThatAHolderIsDead() throws Exception {
    var dead = begin(client(new Controller("ci", "one", Integer.MAX_VALUE), database.url(), LONG));
    assertThrows(HeldJournal.class, () -> resume(client(new Controller("ci", "two", 1), database.url(), LONG)));
    try (dead; var next = resume(client(new Controller("ci", "one", 1), database.url(), LONG))) {
      assertFalse(next.predecessorMayBeAlive());
    }
  }
}
