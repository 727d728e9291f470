package dev.upg.run.builtin;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class FileDiffTest {
  private static String diff(String path, String before, String after) {
    return String.join("\n", FileDiff.lines(path, before.getBytes(StandardCharsets.UTF_8),
        after.getBytes(StandardCharsets.UTF_8), text -> text.replace("known", "<hidden>")));
  }

  @ParameterizedTest
  @ValueSource(strings = {"password = sesame", "# requirepass sesame", "masterauth \"a sesame\"",
      "user app on >sesame ~*", "sentinel auth-pass main sesame", "url: postgres://app:sesame@db/x",
      "wsrep_sst_auth=sst:sesame", "{\"apiKey\":\"sesame\"}", "user_admin=\"sesame\";", "stats auth admin:sesame",
      "secret: |\n  a\n\n  sesame", "passwords:\n- sesame", "sasl.jaas.config=x \\\ny \\\nsesame",
      "password = \"\"\"\nsesame\n\"\"\"", "token = <<EOT\nsesame\nEOT", "- name: DB_PASSWORD\n  value: sesame",
      "<name>a.password</name>\n<value>sesame</value>", "<password>sesame</password>", "bob:$6$sesame",
      "<password>\nsesame\n</password>", "tokens = [\"sesame\"]", "url = redis://:sesame@db",
      "-----BEGIN EC PRIVATE KEY-----\na\nb\nc\nsesame\n-----END EC PRIVATE KEY-----", "x = sesame0123456789abcdef",
      "curl -u bob:sesame x", "mysql -psesame", "Authorization: Basic sesame"})
  void aLikelySecretIsHiddenWhetherAddedRemovedOrContext(String setting) {
    for (var end : List.of("\n", "\r\n")) {
      var text = (setting + "\nport = 1\n").replace("\n", end);
      for (var shown : List.of(diff("conf", "", text), diff("conf", text, ""), diff("conf", text, text + "a = b"))) {
        assertFalse(shown.contains("sesame"), shown);
        assertTrue(shown.contains("port = 1"), shown);
      }
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"proxy_pass http://app:80;", "num_tokens: 16", "key_buffer_size = 1G",
      "authenticator: AllowAll", "data_dir = /var/lib/postgresql/15/main"})
  void anOrdinarySettingIsShown(String line) {
    assertEquals("@@ -0,0 +1 @@\n+" + line, diff("conf", "", line + "\n"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"login = sesame", "former: sesame", "sesame", "sesame=="})
  void whatASecretOfTheRunReplacesIsHidden(String old) {
    var shown = diff("conf", "port = 1\n" + old + "\n", "port = 2\nlogin = known\n");
    assertTrue(shown.contains("-port = 1\n") && shown.contains("+login = <hidden>") && !shown.contains("sesame"),
        shown);
  }

  @Test
  void keysAndBinaryFilesAreNotShown() {
    for (var shown : List.of(diff("/etc/mongo.key", "a b", "c d"), diff("/root/.pgpass", "a b", "c d"),
        diff("x", "sesame\n", "a b"), diff("x", "open sesame", "known"), diff("x", "a \0", "a b"))) {
      assertTrue(shown.startsWith("(not shown"), shown);
    }
  }

  @Test
  void itIsBounded() {
    assertTrue(diff("x", "", "a b\n".repeat(1000)).endsWith("\n(601 more lines)"));
    assertTrue(diff("x", "", "a " + "b".repeat(200_000)).length() < 400);
    assertEquals("(too large to compare)", diff("x", "", "a b\n".repeat(100_000)));
  }

  @Test
  void aMissingNewlineIsADifference() {
    assertEquals("@@ -1 +1 @@\n-a b\n+a b\n\\ No newline at end of file", diff("x", "a b\n", "a b"));
  }
}
