package dev.upg.clusters.folder;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/** One version of the database, and where it comes from. */
sealed interface Release {
  Pattern VERSION = Pattern.compile("(?:^|[-_])v?(\\d+(?:\\.\\d+)++)");
  String ARCHIVE_HELP = "Or use the vendor's archives: `--practice-from FILE --practice-to FILE`.";

  String name();

  /** The last version in the name: {@code kafka_2.13-4.1.0.tgz} has Scala's first. */
  default String version() {
    return VERSION.matcher(name()).results().map(match -> match.group(1)).reduce(name(), (earlier, later) -> later);
  }

  /** @param debian the Debian release to download from; empty for the system's own sources */
  record Packages(String name, Map<Registry, List<String>> packages, Optional<String> debian) implements Release {}

  record Archive(Path file) implements Release {
    @Override
    public String name() {
      return file.getFileName().toString();
    }
  }
}
