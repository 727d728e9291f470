package dev.upg.lint;

import dev.upg.language.check.CheckedFunction;
import dev.upg.language.check.CheckedModule;
import dev.upg.language.check.ModuleCache;
import dev.upg.language.meaning.Gate;
import dev.upg.language.source.SourceFile;
import dev.upg.lint.flow.Functions;
import dev.upg.lint.flow.Summary;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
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
 * It counts only as long as the text of the module and of those it uses is the one that it was written from.
 * {@link LibraryFactsWriter} writes it in the build. Thread-safe.
 *
 * <pre>
 * module NAME SUM           the sum of the texts; an interface has an entry for each module that implements it
 * FUNCTION WORD… KEY=…      what isn't as in {@link Summary#NOTHING}; of the others nothing is written
 * </pre>
 */
public final class LibraryFacts implements Functions.Known {
  public static final String RESOURCE = "/lint/library.txt";
  private static final String MODULE = "module ";
  private static final ModuleCache<LibraryFacts, Optional<Map<String, String>>> FITTING = new ModuleCache<>();

  public static final LibraryFacts NONE = read("");

  /** By the heading of a module, the words after the name of each function. */
  private final Map<String, Map<String, String>> modules = new HashMap<>();

  private LibraryFacts() {}

  public static LibraryFacts read(String text) {
    var facts = new LibraryFacts();
    var functions = new HashMap<String, String>();
    for (var line : text.lines().toList()) {
      if (line.startsWith(MODULE)) {
        functions = new HashMap<>();
        facts.modules.put(line, functions);
      } else {
        var entry = line.split(" ", 2);
        functions.put(entry[0], entry[1]);
      }
    }
    return facts;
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

  /** The names are encoded because those that stand for commands contain spaces. */
  private static Set<String> names(String list) {
    return list == null
        ? Set.of()
        : Stream.of(list.split(",")).map(name -> URLDecoder.decode(name, StandardCharsets.UTF_8))
            .collect(Collectors.toSet());
  }

  /** What is written down of a function; empty when nothing is, or not of this text. */
  @Override
  public Optional<Summary> of(CheckedFunction function) {
    var module = function.module();
    return FITTING.get(module, this, () -> Optional.ofNullable(modules.get(heading(module))))
        .filter(any -> !function.isPrivate()).map(functions -> functions.getOrDefault(function.signature().name(), ""))
        .map(LibraryFacts::summary);
  }

  /** The first line of a module's facts. The sum covers all that it uses, and the file that implements an interface. */
  public static String heading(CheckedModule module) {
    int sum = 0;
    for (var file : files(module.host(), new HashSet<>(), new LinkedHashSet<>())) {
      sum = 31 * sum + file.text().hashCode();
    }
    return MODULE + module.name().replace(' ', '_') + " " + Integer.toHexString(sum);
  }

  private static Set<SourceFile> files(CheckedModule module, Set<CheckedModule> seen, Set<SourceFile> files) {
    if (seen.add(module)) {
      module.unit().declarations().forEach(declaration -> files.add(declaration.span().file()));
      module.uses().values().forEach(used -> files(used, seen, files));
    }
    return files;
  }
}
