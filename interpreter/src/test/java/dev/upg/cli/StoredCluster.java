package dev.upg.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.regex.Pattern;

/** A cluster of one local node that logs every change, and checkouts of its playbook for several control machines. */
record StoredCluster(Path root, String url) {
  /** The run waits in the middle until the file {@code go} exists, and then fails if {@code broken} does. */
  Session checkout(String name) throws IOException {
    var checkout = Files.createDirectories(root.resolve(name).resolve("lib")).getParent();
    Files.writeString(checkout.resolve("lib/web.upg"), """
        module web

        scope quiet(node: node { home: path }) {
          enter { remote node in node.home "echo set >> log" }
          leave { remote node in node.home "echo restore >> log" }
        }
        """);
    Files.writeString(checkout.resolve("a.upg"),
        """
            playbook "Restart 重启"

            use "lib/web.upg" as web

            param archive: path = "/none"

            inventory { group servers { nodes 1..; home: path; token: secret } }

            foreach node in servers {
              with web.quiet(node) {
                remote node in node.home "echo stop >> log; touch waiting; while test -e waiting -a ! -e go; do sleep 0.05; done"
                remote node in node.home "test ! -e broken && echo start >> log && { cat noise || true; }"
              }
            }
            """);
    return withInventory(name);
  }

  Session withInventory(String name) throws IOException {
    var session = machine(name);
    Files.writeString(root.resolve(name).resolve("hosts.ini"),
        "[servers]\nweb-1 ansible_connection=local token=token-4711 home=" + root + "\n");
    return session;
  }

  Session machine(String name) throws IOException {
    return new Session(Files.createDirectories(root.resolve(name))).with("UPG_LOCK_DIR", root.toString())
        .with("UPG_STORE", url);
  }

  static Session.Result upg(int status, Session session, String line) {
    var result = session.run(line.split(" "));
    assertEquals(status, result.code(), result.seen());
    return result;
  }

  static void assertSays(String text, Session.Result result) {
    assertTrue(result.seen().contains(text), result.seen());
  }

  static String runName(Session.Result result) {
    return Pattern.compile("\\d{8}-\\d{6}-[0-9a-f]{4}").matcher(result.seen()).results().findFirst().orElseThrow()
        .group();
  }

  static Future<Session.Result> start(int status, Session session, String line) {
    return CompletableFuture.supplyAsync(() -> upg(status, session, line), Thread.ofPlatform().daemon()::start);
  }

  /** Returns once the run is in the middle of its {@code stop} command. */
  Future<Session.Result> startAndWait(int status, Session session, String line) throws Exception {
    var run = start(status, session, line);
    while (!Files.exists(root.resolve("waiting"))) {
      assertFalse(run.isDone(), run::toString);
      Thread.sleep(20);
    }
    return run;
  }

  void touch(String... names) throws IOException {
    for (var name : names) {
      Files.writeString(root.resolve(name), "");
    }
  }

  String changes() throws IOException {
    return String.join(" ", Files.readAllLines(root.resolve("log")));
  }

  List<Path> locks() throws IOException {
    try (var files = Files.list(root.resolve("upg-lock"))) {
      return files.filter(file -> !file.getFileName().toString().contains(".")).toList();
    }
  }
}
