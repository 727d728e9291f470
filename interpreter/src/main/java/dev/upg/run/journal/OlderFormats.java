package dev.upg.run.journal;

import dev.upg.language.meaning.ChangeMeaning.Kind;
import dev.upg.language.meaning.CheckMeaning;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import tools.jackson.databind.node.ObjectNode;

/**
 * What journals of formats 1 and 2 lack. A resume appends entries of the current format to them.
 *
 * <ul>
 * <li>Format 1 has no verdicts of checks, so none of its changes is in doubt.
 * <li>Requests have no fingerprint. A change is compared by its node, and after an edit by its text; a probe not at all.
 * <li>Output that held a secret is stored masked, and can't be used. Such a probe isn't stored at all.
 * <li>Loops have no list, and an item is named by its printed form.
 * <li>Scopes have no record for {@code leave}. It is rebuilt from the recorded answers.
 * </ul>
 *
 * Up to 0.2.0, changes and checks have no meaning in format 3 either. They get the one that those releases guessed.
 */
public final class OlderFormats {
  private static final String MASK = "<hidden>";

  private static final Pattern VERB = Pattern
      .compile("(?i)(?<![a-z])(?:(stop|shutdown|p?kill|killall|down|halt|poweroff)|start|restart|up)(?![a-z])");

  private OlderFormats() {}

  static ObjectNode withMeaning(ObjectNode entry, Class<? extends Entry> kind) {
    if (kind == Entry.Gate.class && !entry.has("meaning")) {
      entry.put("meaning",
          (entry.path("condition").asString().startsWith("not ") ? CheckMeaning.ABSENT : CheckMeaning.UNKNOWN).name());
    } else if (kind == Entry.Intent.class && !entry.has("meaning")) {
      var meaning = switch (entry.path("impact").asString()) {
        case "DISRUPTIVE" -> Kind.STOPS;
        case "HARMLESS" -> Kind.HARMLESS;
        default -> VERB.matcher(entry.path("what").asString()).results()
            .map(verb -> verb.group(1) == null ? Kind.STARTS : Kind.STOPS)
            .reduce(Kind.UNKNOWN, (earlier, later) -> later);
      };
      entry.putObject("meaning").put("kind", meaning.name()).put("isMarked", entry.has("impact"));
    }
    return entry;
  }

  static List<Entry> current(List<Entry> entries) {
    return format(entries) == JournalFile.FORMAT ? entries : entries.stream().map(OlderFormats::current).toList();
  }

  private static Entry current(Entry entry) {
    return entry instanceof Entry.Result(var at, var key, Answer.OfCommand output)
        && (output.stdout().contains(MASK) || output.stderr().contains(MASK))
            ? new Entry.Result(at, key, new Answer.Masked(output, Optional.empty()))
            : entry;
  }

  public static int format(List<Entry> entries) {
    return !entries.isEmpty() && entries.getFirst() instanceof Entry.Opened opened
        ? opened.format()
        : JournalFile.FORMAT;
  }
}
