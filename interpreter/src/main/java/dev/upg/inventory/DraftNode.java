package dev.upg.inventory;

import dev.upg.language.source.Span;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** A node while its files are being read. */
final class DraftNode {
  final String name;
  final Span origin;
  final Set<DraftGroup> groups = new LinkedHashSet<>();
  /** The strongest last. */
  final List<Setting> settings = new ArrayList<>();
  /** By group, those of the settings that stand on its entry in that group. */
  final Map<String, List<Setting>> listedWith = new HashMap<>();
  /** The file that lists it first, if that is known. */
  Optional<Path> file = Optional.empty();

  DraftNode(String name, Span origin) {
    this.name = name;
    this.origin = origin;
  }
}
