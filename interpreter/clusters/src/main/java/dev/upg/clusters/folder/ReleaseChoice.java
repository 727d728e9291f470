package dev.upg.clusters.folder;

import dev.upg.practice.PracticeShape;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The software that a command line chooses for a practice directory. A wrong choice is an {@link IllegalArgumentException} with a message for
 * the user.
 *
 * @param directory what the command line's paths are relative to
 */
record ReleaseChoice(ClusterFile file, Path directory, PracticeShape shape) {
  /** The old and the new version, or none if the cluster has no software. */
  List<Release> releases() {
    if (file.archives() && (shape.from().isEmpty() || shape.to().isEmpty())) {
      throw new IllegalArgumentException("Real " + file.name()
          + " servers need the vendor's archive as both `--practice-from` and `--practice-to`. It may be the same file");
    }
    return Stream.of(shape.from().or(file::from), shape.to().or(file::to)).flatMap(Optional::stream)
        .map(this::release).toList();
  }

  /** The archive of the admin tools, if the cluster needs one. */
  Optional<Release.Archive> tools() {
    if (file.tools().isEmpty() && shape.tools().isPresent()) {
      throw new IllegalArgumentException(
          "`--practice-tools` doesn't apply to this cluster: it has no separate tools package");
    }
    return file.tools().map(name -> shape.tools().map(this::archive).orElseGet(() -> besideOldVersion(name)));
  }

  private Release release(String name) {
    if (file.archives()) {
      return archive(name);
    }
    if (file.software().isEmpty()) {
      throw new IllegalArgumentException("Can't use `" + name + "`: cluster.yml has no `software`");
    }
    var listed = file.software().get(name);
    if (listed == null && !Files.isRegularFile(directory.resolve(name))) {
      throw new IllegalArgumentException("`" + name + "` is neither a file nor a version of this practice cluster: "
          + String.join(", ", file.software().keySet()));
    }
    return listed == null ? archive(name) : listed;
  }

  private Release.Archive archive(String name) {
    var archive = new Release.Archive(directory.resolve(name).toAbsolutePath());
    if (!Files.isRegularFile(archive.file())) {
      throw new IllegalArgumentException(
          "`" + name + "` is not a file. Real " + file.name() + " servers need the vendor's archives");
    }
    if (!Release.VERSION.matcher(archive.name()).find()) {
      throw new IllegalArgumentException(
          "Expected a version in the file name, as in `db-1.2.3.tgz`, found `" + name + "`");
    }
    return archive;
  }

  /** The vendor's two archives of a build differ only in what precedes the version. */
  private Release.Archive besideOldVersion(String prefix) {
    var old = archive(shape.from().orElseThrow());
    var name = prefix + "-" + old.name().substring(old.name().lastIndexOf(old.version()));
    var tools = new Release.Archive(old.file().resolveSibling(name));
    if (!Files.isRegularFile(tools.file())) {
      throw new IllegalArgumentException("Real " + file.name() + " servers also need the tools package. Put `" + name
          + "` next to `" + old.name() + "`, or pass `--practice-tools FILE`");
    }
    return tools;
  }
}
