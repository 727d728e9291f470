package dev.upg.lint;

import dev.upg.language.check.CheckedModule;
import dev.upg.language.library.Library;
import dev.upg.language.meaning.Gate;
import dev.upg.lint.flow.Functions;
import dev.upg.lint.flow.Summary;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Generates the text that {@link LibraryFacts} reads. The build runs it. */
public final class LibraryFactsWriter {
  private LibraryFactsWriter() {}

  /** Writes the facts into the directory of the compiled classes, which is the only argument. */
  public static void main(String[] arguments) throws IOException {
    var library = Library.standard();
    var target = Path.of(arguments[0], LibraryFacts.RESOURCE);
    Files.createDirectories(target.getParent());
    Files.writeString(target, write(library.libraryModules().stream().map(library::load).toList()));
  }

  /** The facts of these modules in their order, found by following the bodies of their functions. */
  public static String write(Collection<CheckedModule> modules) {
    var functions = new Functions(LibraryFacts.NONE);
    var text = new StringBuilder();
    for (var module : modules.stream().flatMap(one -> Stream.concat(Stream.of(one), one.implemented().stream()))
        .toList()) {
      text.append(LibraryFacts.heading(module)).append('\n');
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
        + value("gate", name(summary.gate())) + value("first-gate", name(summary.firstGate()))
        + value("opens", list(summary.opens())) + value("closes", list(summary.closes()));
  }

  private static String word(String word, boolean is) {
    return is ? " " + word : "";
  }

  private static String name(Gate gate) {
    return gate == Gate.NONE ? "" : gate.name().toLowerCase(Locale.ROOT);
  }

  private static String value(String key, String value) {
    return value.isEmpty() ? "" : " " + key + "=" + value;
  }

  private static String list(Set<String> names) {
    return names.stream().sorted().map(name -> URLEncoder.encode(name, StandardCharsets.UTF_8))
        .collect(Collectors.joining(","));
  }
}
