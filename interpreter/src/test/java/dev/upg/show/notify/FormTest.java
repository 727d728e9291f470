package dev.upg.show.notify;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/** Names and error messages may hold what a chat takes for markup or for a mention. */
class FormTest {
  private static final String TYPED = "<!channel> <@U1> <at user_id=\"all\"></at> @all *a* _b_ [c](https://d) &lt; \\";

  @Test
  void slackHasThreeSignsEscapedAndTheOthersOff() {
    var body = told(Form.SLACK, TYPED);
    assertEquals("""
        upg: kv (run 1)
        &lt;!channel&gt; &lt;@U1&gt; &lt;at user_id="all"&gt;&lt;/at&gt; @all *a* _b_ [c](https://d) &amp;lt; \\""",
        body
            .get("text").stringValue());
    assertEquals(Optional.of(false), body.optional("mrkdwn").map(JsonNode::booleanValue));
  }

  @ParameterizedTest
  @CsvSource({"FEISHU,content,text", "WECOM,text,content", "DINGTALK,text,content"})
  void othersShowWhatWasTypedAndFindNoTagInIt(Form form, String holder, String field) {
    var text = told(form, TYPED).get(holder).get(field).stringValue();
    assertEquals("upg: kv (run 1)\n" + TYPED, text.replace("\u200b", ""));
    assertTrue(form == Form.DINGTALK || !text.matches("(?s).*(<[@a-z/]|]\\().*"), text);
  }

  @Test
  void weComGetsNoMoreThanItTakes() {
    assertEquals(2048, bytes(told(Form.WECOM, "é".repeat(1016))));
    var cut = told(Form.WECOM, "滚".repeat(3000));
    assertTrue(bytes(cut) <= 2048 && bytes(cut) > 2040, "" + bytes(cut));
    assertTrue(cut.get("text").get("content").stringValue().endsWith("滚…"));
  }

  private static int bytes(JsonNode body) {
    return body.get("text").get("content").stringValue().getBytes(StandardCharsets.UTF_8).length;
  }

  private static JsonNode told(Form form, String text) {
    return new ObjectMapper().readTree(form.body(new Notice(Notice.Kind.FAILED, Instant.EPOCH, "1", "kv", Optional
        .empty(), text)));
  }
}
