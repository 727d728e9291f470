package dev.upg.cli.options;

import dev.upg.language.value.Value;
import dev.upg.run.bind.Bound;
import dev.upg.run.history.RunInputs;
import dev.upg.run.history.RunRecord;
import dev.upg.run.journal.Entry.Opened;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The parameters of {@code --set-file} among a run's facts, for a machine that doesn't have the file. */
final class FileParameters {
  static final String PREFIX = "from-file ";
  private static final String TEXT = PREFIX + "text ";
  /** Begins the fact of a parameter whose value isn't recorded: a secret, an encrypted value, or one that {@code --set} can't express. */
  private static final String WITHHELD = PREFIX + "withheld ";

  private FileParameters() {}

  static Map<String, String> facts(RunOptions options, Bound bound, RunTarget target) {
    var facts = new LinkedHashMap<String, String>();
    if (options.settingsFile().isEmpty()) {
      return facts;
    }
    target.settings().forEach((name, given) -> {
      var value = bound.parameters().get(name);
      if (value != null && !options.settings().containsKey(name)) {
        text(given).filter(any -> value.parts().noneMatch(Value.Secret.class::isInstance))
            .ifPresentOrElse(text -> facts.put(TEXT + name, text), () -> facts.put(WITHHELD + name, "given"));
      }
    });
    return facts;
  }

  /** As {@code --set} takes it. */
  private static Optional<String> text(@Nullable Object given) {
    if (!(given instanceof List<?> list)) {
      return given instanceof String text ? Optional.of(text) : Optional.empty();
    }
    var items = new ArrayList<String>();
    for (var item : list) {
      if (!(item instanceof String text) || text.contains("\"")) {
        return Optional.empty();
      }
      items.add('"' + text + '"');
    }
    return Optional.of("[" + String.join(", ", items) + "]");
  }

  /** Whether the facts have every value of the file. Those of upg 0.4.0 have none. */
  static boolean areComplete(Map<String, String> facts) {
    return !Opened.under(TEXT, facts).isEmpty() && Opened.under(WITHHELD, facts).isEmpty();
  }

  /** As if each parameter had been given with {@code --set}. Those without a value must be given again, like secrets. */
  static Map<String, String> withoutFile(Map<String, String> recorded) {
    var facts = new LinkedHashMap<>(recorded);
    facts.keySet().removeIf(name -> name.startsWith(PREFIX) || name.equals("set-file"));
    Opened.under(TEXT, recorded).forEach((name, text) -> facts.putIfAbsent(RunInputs.SET + name, text));
    Opened.under(WITHHELD, recorded).forEach((name, text) -> facts.put(RunRecord.SECRET + name, text));
    return facts;
  }
}
