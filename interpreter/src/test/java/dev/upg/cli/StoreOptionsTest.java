package dev.upg.cli;

import static dev.upg.cli.StoredCluster.assertSays;
import static dev.upg.cli.StoredCluster.upg;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.upg.run.store.postgres.PostgresServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

final class StoreOptionsTest extends CommandsInFolder {
  @Test
  void theOptionWinsOverTheVariableAndThatOverTheNearestFile() throws IOException {
    var inFile = PostgresServer.shared().newDatabase();
    var inVariable = PostgresServer.shared().newDatabase();
    write(".upg.yml", "\uFEFF# Shared by the team.\r\nstore: " + inFile.url() + "\r\ncluster: 010\r\n");
    var below = new Session(Files.createDirectory(folder.resolve("below")));
    assertSays("/" + inFile.name() + "\n", upg(0, below, "runs"));
    assertSays("of cluster `010`", upg(0, below, "runs"));
    assertSays("/" + inVariable.name() + "\n", upg(0, below.with("UPG_STORE", inVariable.url()), "runs"));
    assertSays("in this directory", upg(0, below, "runs --store local"));
  }

  @Test
  void mistakesAreExplainedWithoutThePassword() throws IOException {
    var url = "postgresql://upg:hunter2@127.0.0.1/upg";
    show("runs", "--store", "");
    show("runs", "--cluster", "a");
    show("runs", "--stor=" + url);
    show("resume", url);
    show("run", "a.upg", "--rollout", "1");
    for (var text : List.of("stor: " + url, "store:" + url, "store: \"" + url, "store:", "store: local\nstore: local",
        "store: " + url + "\nstore-lease: 30")) {
      write(".upg.yml", text);
      show("runs");
    }
    compare(Path.of("src/test/resources/cli/store-mistakes.txt"));
  }

  @Test
  void aPracticeRunIgnoresTheConfiguredStore() throws Exception {
    write(".upg.yml", "store: not a URL");
    write("a.upg", "playbook \"Hello\"\nsay \"hello\"\n");
    var session = new Session(folder).with("UPG_STORE", "not a URL");
    assertSays("UPG6020", upg(2, session, "run a.upg"));
    assertSays("UPG6011", upg(2, session, "run a.upg --practice"));
  }

  @Test
  void theDriverIsNotLoadedWithoutAStore() throws Exception {
    write("a.upg", "playbook \"Hello\"\nsay \"hello\"\n");
    try (var run = Child.start(folder, "-Xlog:class+load:file=classes", "run", "a.upg")) {
      assertEquals(0, run.end(), run.seen());
    }
    var classes = Files.readString(folder.resolve("classes"));
    assertTrue(classes.contains(" dev.upg.run.session.RunSession "));
    assertFalse(classes.contains(" org.postgresql."));
  }
}
