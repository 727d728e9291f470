package dev.upg.lint;

import dev.upg.language.check.CheckedFunction;
import dev.upg.language.check.CheckedModule;
import dev.upg.language.check.ModuleCache;
import dev.upg.language.meaning.Gate;
import dev.upg.language.source.SourceFile;
import dev.upg.lint.flow.Functions;
import dev.upg.lint.flow.Summary;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What the functions of the library do, as far as rules ask, written down so that their bodies needn't be followed for each playbook.
 * It counts only as long as the text of the module and of those it uses is the one that it was written from. Thread-safe.
 *
 * <pre>
 * module NAME SUM           the sum of the texts; an interface has an entry for each module that implements it
 * FUNCTION WORD… KEY=…      what isn't as in {@link Summary#NOTHING}; of the others nothing is written
 * </pre>
 */
public final class LibraryFacts implements Functions.Known {
  private static final String MODULE = "module ";
  private static final ModuleCache<LibraryFacts, OfModule> FITTING = new ModuleCache<>();

  public static final LibraryFacts NONE = new LibraryFacts(Map.of());

  private final Map<String, OfModule> modules;

  /** @param functions the words after the name of each */
  private record OfModule(String sum, Map<String, String> functions) {
    static final OfModule NOTHING = new OfModule("", Map.of());
  }

  private LibraryFacts(Map<String, OfModule> modules) {
    this.modules = modules;
  }

  public static LibraryFacts read(String text) {
    var modules = new HashMap<String, OfModule>();
    var current = OfModule.NOTHING;
    for (var line : text.split("\n")) {
      if (line.startsWith(MODULE)) {
        var words = line.split(" ");
        current = new OfModule(words[2], new HashMap<>());
        modules.put(words[1], current);
      } else {
        var entry = line.split(" ", 2);
        current.functions.put(entry[0], entry[1]);
      }
    }
    return new LibraryFacts(modules);
  }

  private static Summary summary(String words) {
    var values = Stream.of(words.split(" ")).map(word -> word.split("=", 2))
        .collect(Collectors.toMap(pair -> pair[0], pair -> pair.length > 1 ? pair[1] : ""));
    return new Summary(values.containsKey("disrupts"), values.containsKey("disrupts-within"), gate(values.get("gate")),
        gate(values.get("first-gate")), values.containsKey("looks"), values.containsKey("disrupts-unlooked"),
        names(values.get("opens")), names(values.get("closes")));
  }

  private static Gate gate(String word) {
    return word == null ? Gate.NONE : Gate.valueOf(word.toUpperCase(Locale.ROOT));
  }

  private static Set<String> names(String list) {
    return list == null
        ? Set.of()
        : Stream.of(list.split(",")).map(name -> URLDecoder.decode(name, StandardCharsets.UTF_8))
            .collect(Collectors.toSet());
  }

  /** The names are encoded because those that stand for commands contain spaces. */
  private static String list(Set<String> names) {
    return names.stream().sorted().map(name -> URLEncoder.encode(name, StandardCharsets.UTF_8))
        .collect(Collectors.joining(","));
  }

  /** What is written down of a function; empty when nothing is, or not of this text. */
  @Override
  public Optional<Summary> of(CheckedFunction function) {
    var ofModule = FITTING.get(function.module(), this, () -> fitting(function.module()));
    return function.isPrivate() || ofModule == OfModule.NOTHING
        ? Optional.empty()
        : Optional.of(Optional.ofNullable(ofModule.functions.get(function.signature().name()))
            .map(LibraryFacts::summary).orElse(Summary.NOTHING));
  }

  private OfModule fitting(CheckedModule module) {
    var known = modules.getOrDefault(name(module), OfModule.NOTHING);
    return known != OfModule.NOTHING && known.sum.equals(sum(module)) ? known : OfModule.NOTHING;
  }

  /** @param modules all of the library, in the order they are to be written */
  public static String write(Collection<CheckedModule> modules, Functions functions) {
    var text = new StringBuilder();
    for (var module : modules.stream().flatMap(one -> Stream.concat(Stream.of(one), one.implemented().stream()))
        .toList()) {
      text.append(MODULE).append(name(module)).append(' ').append(sum(module)).append('\n');
      for (var function : module.functions().values()) {
        var shown = function.isPrivate() ? "" : shown(functions.summary(function));
        if (!shown.isEmpty()) {
          text.append(function.signature().name()).append(shown).append('\n');
        }
      }
    }
    return text.toString();
  }

  private static String shown(Summary summary) {
    return word("disrupts", summary.disrupts()) + word("disrupts-within", summary.disruptsWithin())
        + word("looks", summary.looks()) + word("disrupts-unlooked", summary.disruptsUnlooked())
        + value("gate", word(summary.gate())) + value("first-gate", word(summary.firstGate()))
        + value("opens", list(summary.opens()))
        + value("closes", list(summary.closes()));
  }

  private static String word(String word, boolean is) {
    return is ? " " + word : "";
  }

  private static String word(Gate gate) {
    return gate == Gate.NONE ? "" : gate.name().toLowerCase(Locale.ROOT);
  }

  private static String value(String key, String value) {
    return value.isEmpty() ? "" : " " + key + "=" + value;
  }

  private static String name(CheckedModule module) {
    return module.name().replace(' ', '_');
  }

  /** Of the texts of a module and of all that it uses. An interface also calls the file that implements it. */
  private static String sum(CheckedModule module) {
    int sum = 0;
    for (var file : files(module.host(), new HashSet<>(), new LinkedHashSet<>())) {
      sum = 31 * sum + file.text().hashCode();
    }
    return Integer.toHexString(sum);
  }

  private static Set<SourceFile> files(CheckedModule module, Set<CheckedModule> seen, Set<SourceFile> files) {
    if (seen.add(module)) {
      module.unit().declarations().forEach(declaration -> files.add(declaration.span().file()));
      module.uses().values().forEach(used -> files(used, seen, files));
    }
    return files;
  }
}
