package dev.upg.lint;

import dev.upg.language.check.CheckedModule;
import dev.upg.language.check.CheckedProgram;
import dev.upg.language.source.SourceFile;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A checked file, and what is known of it besides.
 *
 * @param program empty for a module
 * @param hosts by group, the host of each node; empty without an inventory
 * @param found what others found in it: of a shell checker, of the time it takes
 */
public record Subject(CheckedModule module, Optional<CheckedProgram> program, Map<String, List<String>> hosts,
    List<Finding> found) {
  public Subject {
    hosts = Map.copyOf(hosts);
    found = List.copyOf(found);
  }

  /** A module of the library may have several. */
  public static List<SourceFile> files(CheckedModule module) {
    return Stream.concat(Stream.of(module.unit()), module.unit().declarations().stream())
        .map(part -> part.span().file()).distinct().toList();
  }
}
