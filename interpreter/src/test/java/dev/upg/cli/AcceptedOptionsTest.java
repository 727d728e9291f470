package dev.upg.cli;

import static dev.upg.cli.StoredCluster.assertSays;
import static dev.upg.cli.StoredCluster.upg;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.upg.Gate;
import dev.upg.Thorough;
import dev.upg.run.journal.Entry;
import dev.upg.run.journal.JournalFile;
import dev.upg.run.journal.RunFolder;
import dev.upg.run.store.postgres.PostgresServer;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The next command on a run starts from what a resume has accepted. */
final class AcceptedOptionsTest extends CommandsInFolder {
  private static final String RUN = "run up.upg -i hosts.ini";
  private static final String TYPO = RUN + " --set build=typo";
  private static final String CORRECTION = "resume --set build=good --accept-changes";
  /** It logs its title and parameters, unless the file {@code broken-TITLE} exists. */
  private static final String PLAYBOOK = """
      ## @rollback back.upg
      playbook "TITLE"
      use report
      param build: string = "default"
      param tags: list<string> = []
      param token: secret? = none
      param spare: int = 0
      inventory { group kv { nodes 1..; home: path } }
      foreach node in kv {
        report.version(node, from: version("1.0"))
        if (probe node in node.home accept [0, 1] "cat alarm").stdout != "" {
          report.require_none([report.Finding("alarm", node, "an alarm is set", "Clear it")])
        }
        remote node in node.home "test ! -e broken-TITLE && echo TITLE ${build} ${tags} >> log"
        if token != none { remote node in node.home stdin token "cat >> log" }
        wait until (probe node "echo up").stdout != "" timeout 10s
      }
      """;

  private Session session;

  @BeforeEach
  void prepare() throws IOException {
    session = new Session(folder).with("UPG_LOCK_DIR", folder.toString());
    for (var title : List.of("up", "back")) {
      write(title + ".upg", PLAYBOOK.replace("TITLE", title));
    }
    inventory("hosts.ini", "kv", "n1");
    write("broken-up", "");
  }

  @Test
  void aCorrectionStaysAndARefusedOrDeclinedOneDoesNot() throws IOException {
    upg(3, session, TYPO);
    upg(3, session, CORRECTION);
    assertSays("was `good`, is now `typo`", upg(2, session, "resume --set build=typo"));
    upg(2, new Session(folder).answering("n"), "resume --set tags=declined");
    assertSays("Accepted earlier: --set build=good\n", finish("resume --accept-changes", "up good"));
  }

  @Test
  @Thorough
  void aRollbackOfASavedPlanInheritsWhatWasAdded() throws IOException {
    upg(0, session, "plan up.upg -i hosts.ini --set build=typo --out up.upgplan");
    upg(3, session, "run up.upgplan");
    upg(3, session, CORRECTION + " --set tags=a,b");
    finish("rollback --yes", "back good a b");
  }

  @Test
  @Thorough
  void anAutomaticRollbackAndItsResumesHaveTheCorrections() throws IOException {
    write("broken-back", "");
    upg(3, session, TYPO);
    upg(3, session, CORRECTION);
    assertSays("its rollback is not complete", upg(3, session, "resume --on-failure rollback"));
    upg(3, session, "resume --set tags=late --accept-changes");
    finish("resume", "back good late");
  }

  @Test
  void anAcceptedFindingAndAGroupStayAlthoughTheyChangeNoInput() throws IOException {
    upg(3, session, RUN);
    write("alarm", "on");
    inventory("hosts.ini", "renamed", "n1");
    upg(3, session, "resume --accept alarm=known --group kv=renamed");
    finish("rollback --yes", "back default");
  }

  @Test
  @Thorough
  void aRollbackIsResumedWithItsOwnGroupAndFile() throws IOException {
    write("broken-back", "");
    upg(3, session, RUN);
    inventory("hosts.ini", "renamed", "n1");
    write("new.yml", "build: good");
    upg(3, session, "rollback --yes --group kv=renamed --set-file new.yml --accept-changes");
    finish("resume", "back good");
  }

  @Test
  void anOlderFileDoesNotReplaceOneThatBroughtACorrection() throws IOException {
    write("old.yml", "build: typo\ntoken: expired");
    write("new.yml", "build: good\ntoken: rotated");
    upg(3, session, RUN + " --set-file old.yml");
    upg(3, session, "resume --set-file new.yml --accept-changes");
    Files.move(folder.resolve("new.yml"), folder.resolve("away"));
    assertSays("new.yml", upg(2, session, "resume --accept-changes"));
    Files.move(folder.resolve("away"), folder.resolve("new.yml"));
    finish("resume", "up good rotated");
  }

  @Test
  @Thorough
  void aSecretIsAskedForAgainAndTemporaryFilesMayGo() throws IOException {
    upg(3, session, RUN);
    assertSays("upg resume --set-file FILE", upg(3, session, "resume --set token=sesame --accept-changes"));
    write("secret.yml", "token: sesame");
    write("ssh", "");
    upg(3, session, "resume --set-file secret.yml --ssh-config ssh");
    Files.delete(folder.resolve("secret.yml"));
    Files.delete(folder.resolve("ssh"));
    finish("rollback --yes --set token=sesame", "back default sesame");
    for (var run : RunFolder.all(folder)) {
      assertFalse(Files.readString(run.journal()).contains("sesame"));
    }
  }

  @Test
  void aParameterGoesWithItsDeclaration() throws IOException {
    upg(3, session, RUN);
    upg(3, session, "resume --set spare=1 --accept-changes");
    write("up.upg", PLAYBOOK.replace("TITLE", "up").replace("param spare: int = 0", ""));
    assertSays("parameter spare was removed; it was `1`", upg(3, session, "resume --accept-changes"));
    assertFalse(upg(0, session, "abort").seen().contains("spare"));
  }

  @Test
  void aKillRightAfterTheAcceptanceKeepsIt() throws IOException {
    upg(3, session, RUN);
    upg(3, session, "resume --set tags=a,b --accept-changes");
    var journal = RunFolder.all(folder).getFirst().contents();
    rewriteJournal(journal.lines().subList(0, journal.lines().indexOf(journal.revisions().getFirst()) + 1));
    finish("resume", "up default a b");
  }

  @Test
  void whatAnEarlierReleaseAcceptedIsRecovered() throws IOException {
    write("alarm", "on");
    upg(3, session, TYPO);
    upg(3, session, CORRECTION + " --set tags=-Xmx");
    upg(3, session, "resume --accept alarm=known");
    dropOptionsFromJournal();
    finish("rollback --yes", "back good -Xmx");
  }

  @Test
  @Thorough
  void anAmbiguousListOfAnEarlierReleaseIsNotGuessed() throws IOException {
    upg(3, session, RUN);
    upg(3, session, "resume --set tags=a,b --accept-changes");
    dropOptionsFromJournal();
    assertSays("it was `[a, b]`", upg(2, session, "resume"));
    upg(3, session, "resume --set tags=a,b");
    upg(0, session, "abort");
  }

  @Test
  @Thorough
  void aRollbackThatAnEditHasNamedIsUsed() throws IOException {
    write("up.upg", PLAYBOOK.replace("TITLE", "up").replace("back.upg", "bakc.upg"));
    assertSays("doesn't exist", upg(3, session, RUN));
    write("up.upg", PLAYBOOK.replace("TITLE", "up"));
    assertSays("upg rollback", upg(3, session, "resume --accept-changes"));
    finish("rollback --yes", "back default");
  }

  @Test
  @Gate
  void aStoreKeepsAnotherInventory() throws IOException {
    session.with("UPG_STORE", PostgresServer.shared().newDatabase().url());
    upg(3, session, TYPO + " --cluster a");
    inventory("more.ini", "kv", "n[1:2]");
    upg(3, session, CORRECTION + " --cluster a -i more.ini");
    Files.move(folder.resolve("more.ini"), folder.resolve("copy.ini"));
    assertSays("-i more.ini", upg(2, session, "resume --cluster a"));
    upg(3, session, "resume --cluster a -i copy.ini");
    Files.move(folder.resolve("copy.ini"), folder.resolve("more.ini"));
    finish("resume --cluster a", "up good up good");
    finish("rollback --cluster a --yes", "up good up good back good back good");
  }

  @Test
  @Thorough
  void aRetriedJobGetsWhatItDoesNotSetItself() throws IOException {
    session.with("UPG_STORE", PostgresServer.shared().newDatabase().url());
    var job = RUN + " --cluster a --rollout 7";
    upg(3, session, job + " --set build=typo");
    upg(3, session, CORRECTION + " --cluster a --set tags=a,b");
    assertSays("was `good`, is now `typo`", upg(2, session, job + " --set build=typo"));
    finish(job + " --set build=good", "up good a b");
    assertSays("already succeeded", upg(0, session, job + " --set build=good"));
  }

  private void inventory(String file, String group, String nodes) throws IOException {
    write(file, "[" + group + "]\n" + nodes + " ansible_connection=local home=" + folder + "\n");
  }

  private Session.Result finish(String command, String changes) throws IOException {
    Files.deleteIfExists(folder.resolve("broken-up"));
    Files.deleteIfExists(folder.resolve("broken-back"));
    var result = upg(0, session, command);
    assertEquals(changes, changes());
    return result;
  }

  /** As 0.3.0 wrote it. */
  private void dropOptionsFromJournal() throws IOException {
    rewriteJournal(RunFolder.all(folder).getFirst().contents().lines().stream().<Entry>map(entry -> switch (entry) {
      case Entry.Began it -> new Entry.Began(it.at(), it.how(), it.user(), it.host(), it.pid());
      case Entry.Revised it -> new Entry.Revised(it.at(), it.identity(), it.secrets(), it.places(), it.again(),
          it.unsure(), it.replacedFiles(), Optional.empty());
      default -> entry;
    }).toList());
  }

  private void rewriteJournal(List<Entry> entries) throws IOException {
    var text = new StringBuilder();
    var line = "";
    for (var entry : entries) {
      line = JournalFile.line(line, entry);
      text.append(line);
    }
    Files.writeString(RunFolder.all(folder).getFirst().journal(), text);
  }
}
