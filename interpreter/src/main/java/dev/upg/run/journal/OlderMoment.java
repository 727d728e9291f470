package dev.upg.run.journal;

import dev.upg.language.value.Quantities;
import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.Optional;

/**
 * A {@link Moment} as releases up to 0.3.0 store it: a word, and its fields joined into one text.
 *
 * <p>This form is still written beside the typed one. 0.3.0 ignores an unfinished run whose journal it can't read, and would start another on its
 * nodes once its lock is gone.
 */
public record OlderMoment(Instant at, String what, String text) {
  static OlderMoment of(Moment moment) {
    var at = moment.at();
    return switch (moment) {
      case Moment.PromptOpened e -> new OlderMoment(at, "question", e.question());
      case Moment.PromptClosed e -> new OlderMoment(at, "answer", e.question());
      case Moment.GivenAnswer e -> new OlderMoment(at, "answered", String.join(" ", e.yes() ? "yes" : "no",
          e.by().replace(' ', '_'), e.beforehand() ? "beforehand" : "asked", e.question()));
      case Moment.PauseEnded e -> new OlderMoment(at, "went-on", e.node());
      case Moment.Stopping e -> new OlderMoment(at, "stopping", e.by());
      case Moment.Up e -> new OlderMoment(at, "up", e.node());
      case Moment.AllUp e -> new OlderMoment(at, "all-up", "");
      case Moment.Excluded e -> new OlderMoment(at, "excluded", String.join("\n", e.nodes()));
      case Moment.Health e -> new OlderMoment(at,
          e.passes().map(passes -> passes ? "healthy" : "unhealthy").orElse("health-unknown"), e.text());
      case Moment.MachineSeen e ->
        new OlderMoment(at, "machine", String.join("\n", e.node(), e.address(), e.hostKey(), e.machineId()));
      case Moment.Closed e -> new OlderMoment(at, "closed", "");
      case Moment.Window e -> new OlderMoment(at, "window", e.hours());
      case Moment.NodeTime e -> new OlderMoment(at, "node-time", e.time().toMillis() + "ms");
      case Moment.Took e -> new OlderMoment(at, "took", e.time() + " " + e.list());
      case Moment.Noted e -> note(at, e.key(), e.value());
      case Moment.RollbackParameter e -> note(at, String.join("\t", "rollback", e.node(), e.name()), e.value());
      case Moment.NoRollback e -> note(at, String.join("\t", "rollback", e.node(), ""), e.reason());
      case Moment.Finalizing e -> note(at, "finalizing", "begun");
      case Moment.Accepted e ->
        note(at, String.join("\t", "accepted", e.code(), e.node().orElse(""), e.text()), e.reason());
      case Moment.Remark e -> note(at, String.join("\n", "remark", e.title(), e.text()), "");
      case Moment.Measured e -> note(at, String.join("\n", "longest", e.title(), e.where(), e.took().toString()), "");
      // 0.3.0 takes an unknown word for damage, but never asks for this note.
      default -> note(at, "", "");
    };
  }

  private static OlderMoment note(Instant at, String key, String value) {
    return new OlderMoment(at, "noted", key + "\n" + value);
  }

  /** Throws {@link IllegalArgumentException} if the word is unknown, or the text doesn't fit it. */
  Moment typed() {
    return switch (what) {
      case "question" -> new Moment.PromptOpened(at, text);
      case "answer" -> new Moment.PromptClosed(at, text);
      case "answered" -> {
        var parts = parts(" ", 4);
        yield new Moment.GivenAnswer(at, parts[0].equals("yes"), parts[1], parts[2].equals("beforehand"), parts[3]);
      }
      case "went-on" -> new Moment.PauseEnded(at, text);
      case "stopping" -> new Moment.Stopping(at, text);
      case "up" -> new Moment.Up(at, text, Optional.empty());
      case "all-up" -> new Moment.AllUp(at);
      case "excluded" -> new Moment.Excluded(at, text.lines().toList());
      case "healthy" -> new Moment.Health(at, Moment.Health.Kind.HEALTHY, text);
      case "unhealthy" -> new Moment.Health(at, Moment.Health.Kind.UNHEALTHY, text);
      case "health-unknown" -> new Moment.Health(at, Moment.Health.Kind.HEALTH_UNKNOWN, text);
      case "machine" -> {
        var parts = parts("\n", 4);
        yield new Moment.MachineSeen(at, parts[0], parts[1], parts[2], parts[3]);
      }
      case "closed" -> new Moment.Closed(at);
      case "window" -> new Moment.Window(at, text);
      case "node-time" -> new Moment.NodeTime(at, Quantities.duration(text).orElseThrow(this::malformed));
      case "took" -> {
        var parts = parts(" ", 2);
        yield new Moment.Took(at, parts[1], duration(parts[0]));
      }
      case "noted" -> typedNote();
      default -> throw new IllegalArgumentException("unknown moment `" + what + "`");
    };
  }

  private Moment typedNote() {
    if (text.startsWith("rollback\t")) {
      var parts = parts("[\t\n]", 4);
      return parts[2].isEmpty()
          ? new Moment.NoRollback(at, parts[1], parts[3])
          : new Moment.RollbackParameter(at, parts[1], parts[2], parts[3]);
    }
    if (text.startsWith("finalizing\n")) {
      return new Moment.Finalizing(at);
    }
    if (text.startsWith("accepted\t")) {
      var parts = parts("[\t\n]", 5);
      var node = parts[2].isEmpty() ? Optional.<String>empty() : Optional.of(parts[2]);
      return new Moment.Accepted(at, parts[1], node, parts[3], parts[4]);
    }
    if (text.startsWith("remark\n")) {
      var parts = parts("\n", 4);
      return new Moment.Remark(at, parts[1], parts[2]);
    }
    if (text.startsWith("longest\n")) {
      var parts = parts("\n", 5);
      return new Moment.Measured(at, parts[1], parts[2], duration(parts[3]));
    }
    int end = text.lastIndexOf('\n');
    return new Moment.Noted(at, text.substring(0, Math.max(0, end)), text.substring(end + 1));
  }

  private String[] parts(String separator, int count) {
    var parts = text.split(separator, count);
    if (parts.length < count) {
      throw malformed();
    }
    return parts;
  }

  private static Duration duration(String written) {
    try {
      return Duration.parse(written);
    } catch (DateTimeParseException e) {
      throw new IllegalArgumentException("`" + written + "` is not a duration", e);
    }
  }

  private IllegalArgumentException malformed() {
    return new IllegalArgumentException("the text of the moment `" + what + "` is malformed");
  }
}
