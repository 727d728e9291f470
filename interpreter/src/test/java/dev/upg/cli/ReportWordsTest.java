package dev.upg.cli;

import static dev.upg.cli.UpgradedStore.UPGRADE;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** The HTML report has the words and the durations of the terminal. */
final class ReportWordsTest extends CommandsInFolder {
  private static final String HEAD = """
      playbook "Upgrade"
      inventory { group kv { nodes 2 } }
      probe backlog(node: node) -> int {
        return (probe node timeout 10s "echo x >> DIR/${node.name}; cat DIR/${node.name}").lines.size()
      }
      scope quiet(node: node) {
        let before = "on"
        enter as "the balancer <off>" { remote node timeout 10s "true" }
        leave as "the balancer to ${before}" { remote node timeout 10s "test ! -e DIR/stuck" }
      }
      """;

  private String play(String text) throws IOException {
    write("hosts.ini", "[kv]\nkv-1\nkv-2\n[kv:vars]\nansible_connection=local\n");
    write("a.upg", (HEAD + text).replace("DIR", folder.toString()));
    return run("run", "a.upg", "-i", "hosts.ini").seen();
  }

  private String page() {
    return run("report", "--out", "-").out();
  }

  private static List<String> all(String regex, String text) {
    return Pattern.compile(regex).matcher(text).results().map(match -> match.group(1)).toList();
  }

  private static void assertHas(String text, String... parts) {
    List.of(parts).forEach(part -> assertTrue(text.contains(part), part + " in\n" + text));
  }

  /** The terminal's last sentence, such as {@code failed after 0.3s}. */
  private static String ending(String terminal) {
    return all("(?m)^((?:Succeeded in|Failed after|Aborted after) \\S+s)\\.", terminal).getFirst()
        .toLowerCase(Locale.ROOT);
  }

  private static String headline(String page) {
    return all("(?s)<p class=\"result\">(.*?)</p>", page).getFirst().replaceAll("(<[^>]*>|\\s)+", " ").strip();
  }

  @Test
  void waitsAndSettingsHaveTheirTexts() throws IOException {
    var terminal = play("""
        foreach node in kv {
          with quiet(node) {
            wait until backlog(node) >= 3 every 10ms timeout 20s as "waiting for ${node.name}: ${backlog(node)} copied"
            wait until backlog(node) >= 5 every 10ms timeout 20s
          }
        }
        """);
    var page = page();
    assertEquals(List.of("waiting for …", "backlog(node) &gt;= 5"),
        all("<figcaption><b>(.*?)</b>", page).stream().sorted().toList().reversed(), terminal);
    assertHas(page, ">waiting for kv-2<", ">1 copied → 2 copied → 3 copied<", "false (4) → true (5)",
        "the balancer &lt;off&gt;", "restored the balancer to on");
    assertFalse(page.contains("&gt;= 3") || page.contains("quiet(node)"), page);
    assertEquals(ending(terminal), headline(page));
    assertHas(run("report", "--format", "json", "--out", "-").out(), "\"condition\":\"backlog(node) >= 3\"",
        "\"title\":\"waiting for kv-1\"", "\"scope\":\"quiet(node)\"");
  }

  @Test
  void onlyAWaitThatTimedOutIsShownAsFailed() throws IOException {
    play("""
        action nudge(node: node) { wait until backlog(node) < 0 timeout 20s as "nudging" repeating { return } }
        nudge(kv[0])
        wait until backlog(kv[0]) < -1 every 10ms timeout 30ms as "draining" else { say "never mind" }
        """);
    assertEquals(List.of("bad", "early"), all("<tr class=\"(\\w+)", page()));
    assertHas(page(), ">timed out<", ">ended by return<");
  }

  @Test
  void aSettingThatIsLeftHasTheTextOfShow() throws IOException {
    write("stuck", "");
    var failed = play("with quiet(kv[0]) { remote kv[0] timeout 10s \"true\" }");
    assertHas(run("show").out(), "the balancer <off>; restore the balancer to on");
    assertHas(page(), "the balancer &lt;off&gt; (restore the balancer to on", "NOT restored: the balancer to on");
    assertFalse(page().contains("quiet("), page());

    Files.delete(folder.resolve("stuck"));
    var aborted = run("abort").seen();
    var page = page();
    assertHas(page, ending(failed), ending(aborted), ">restored the balancer to on");
    assertTrue(headline(page).startsWith(ending(aborted) + "; "), page);
  }

  @Test
  void eachProcessOfAResumedRunHasItsOwnDuration() throws IOException {
    var failed = play("pause 300ms\nremote kv[0] timeout 10s on resume rerun \"test -e DIR/fixed\"");
    assertTrue(headline(page()).startsWith(ending(failed) + ": "), failed);
    write("fixed", "");
    var resumed = run("resume").seen();
    var page = page();
    assertHas(page, ending(failed), ending(resumed));
    assertTrue(headline(page).matches(Pattern.quote(ending(resumed)) + "; \\S+ in 2 processes"), page);
  }

  @Test
  void aRunThatWasRolledBackSaysSo() throws IOException {
    var store = new UpgradedStore(folder).start("1.0", "1.0", "1.0");
    var session = store.checkout(folder, "");
    store.touch("kv-2/broken-2.0");
    var terminal = session.run((UPGRADE + " --on-failure rollback").split(" ")).seen();
    var name = all("Log: \\.upg/runs/([^/]+)", terminal).getFirst();
    var page = session.run("report", name, "--out", "-").out();
    assertEquals("aborted earlier: " + ending(terminal), headline(page));
    assertHas(page, "<dt>rolled back</dt>", ">rolled back</span>");
    assertFalse(page.contains("may be down"), page);
  }
}
