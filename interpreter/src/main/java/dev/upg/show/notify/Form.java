package dev.upg.show.notify;

import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.CodingErrorAction;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import java.util.Optional;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.ObjectMapper;

/**
 * How a webhook wants to be told, as its service documents it for text messages. What looks like a mention or like markup arrives as it was typed: names
 * and error messages are anybody's.
 */
public enum Form {
  /** {@code {"version":1,"event":"node-done","at":…,"run":…,"title":…,"node":…,"text":…}}; without {@code node} where there is none. */
  JSON,
  /**
   * Slack's incoming webhooks. Three signs are escaped, and {@code mrkdwn} is off for the others (docs.slack.dev, "Formatting message text").
   */
  SLACK,
  /**
   * DingTalk's custom robots; a robot with a keyword takes `upg`. Its text has no markup, and mentions only whom the field {@code at} names
   * (open.dingtalk.com, "Custom robot access").
   */
  DINGTALK,
  /**
   * Feishu's (Lark's) custom bots; a bot with a keyword takes `upg`. Its text has tags, such as {@code <at user_id="all">}, and links, {@code [text](address)}, and no escape for them
   * (open.feishu.cn, "Custom bot usage guide", "Send message content structure").
   */
  FEISHU,
  /**
   * WeCom's group robots. Its text has {@code <@userid>}, no escape for it, and at most 2,048 bytes (developer.work.weixin.qq.com, "Group robot
   * configuration", path 91770).
   */
  WECOM;

  private static final ObjectMapper MAPPER = new ObjectMapper();

  String body(Notice notice) {
    return switch (this) {
      case JSON -> {
        var json = MAPPER.createObjectNode().put("version", 1).put("event", notice.kind().word())
            .put("at", notice.at().toString()).put("run", notice.run()).put("title", notice.title());
        notice.node().ifPresent(node -> json.put("node", node));
        yield json.put("text", notice.text()).toString();
      }
      case SLACK -> MAPPER.createObjectNode()
          .put("text", notice.message().replace("&", "&amp;").replace("<", "&lt;").replace(">", "&gt;"))
          .put("mrkdwn", false).toString();
      case DINGTALK -> content("msgtype", "text", "content", notice.message());
      case FEISHU -> content("msg_type", "content", "text", withoutTags(notice.message()));
      case WECOM -> content("msgtype", "text", "content", cut(withoutTags(notice.message()), 2048));
    };
  }

  /** Why a notice wasn't taken although the HTTP status is fine: a keyword that is missing, too many a minute. Empty when it was. */
  Optional<String> refusal(String answer) {
    return switch (this) {
      case JSON, SLACK -> Optional.empty();
      case DINGTALK, WECOM -> errorIn(answer, "errcode", "errmsg");
      case FEISHU -> errorIn(answer, "code", "msg");
    };
  }

  private static Optional<String> errorIn(String answer, String code, String message) {
    try {
      var json = MAPPER.readTree(answer);
      return json.path(code).asInt() == 0
          ? Optional.empty()
          : Optional
              .of(code + " " + json.path(code).asInt() + ", " + json.path(message).asString("").lines().findFirst()
                  .orElse("no message"));
    } catch (JacksonException e) {
      return Optional.empty();
    }
  }

  public String word() {
    return name().toLowerCase(Locale.ROOT);
  }

  /** Where tags and links can't be escaped, a space of no width in them makes them text. */
  private static String withoutTags(String text) {
    return text.replace("<", "<\u200b").replace("](", "]\u200b(");
  }

  /** The beginning, and a sign that it is one, when the text has more bytes in UTF-8. */
  private static String cut(String text, int most) {
    if (text.getBytes(StandardCharsets.UTF_8).length <= most) {
      return text;
    }
    var room = ByteBuffer.allocate(most - "…".getBytes(StandardCharsets.UTF_8).length);
    var rest = CharBuffer.wrap(text);
    StandardCharsets.UTF_8.newEncoder().onMalformedInput(CodingErrorAction.REPLACE).encode(rest, room, true);
    return text.substring(0, rest.position()) + "…";
  }

  private static String content(String type, String holder, String field, String text) {
    var json = MAPPER.createObjectNode().put(type, "text");
    json.putObject(holder).put(field, text);
    return json.toString();
  }
}
