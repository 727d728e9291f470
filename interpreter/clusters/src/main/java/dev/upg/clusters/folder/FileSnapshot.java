package dev.upg.clusters.folder;

import dev.upg.clusters.host.WorkFolder;
import dev.upg.practice.PracticeException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** The contents of some directories, in memory. Restoring it touches only what differs, so shells keep their working directory. */
final class FileSnapshot {
  private sealed interface Content {}

  private record Directory(Set<PosixFilePermission> mode) implements Content {}

  private record Link(Path target) implements Content {}

  private record Regular(Set<PosixFilePermission> mode, ByteBuffer bytes) implements Content {}

  private record Special() implements Content {}

  private final List<Path> roots;
  private final Map<Path, Content> saved = new LinkedHashMap<>();

  FileSnapshot(List<Path> roots) throws IOException {
    this.roots = roots;
    for (var path : paths()) {
      saved.put(path, read(path));
    }
  }

  void restore() throws IOException {
    for (var path : paths().reversed()) {
      if (!saved.containsKey(path) || !saved.get(path).equals(read(path))) {
        WorkFolder.remove(path);
      }
    }
    for (var entry : saved.entrySet()) {
      var path = entry.getKey();
      if (Files.notExists(path, LinkOption.NOFOLLOW_LINKS)) {
        switch (entry.getValue()) {
          case Directory(var mode) -> Files.setPosixFilePermissions(Files.createDirectory(path), mode);
          case Link(var target) -> Files.createSymbolicLink(path, target);
          case Regular(var mode, var bytes) -> Files.setPosixFilePermissions(Files.write(path, bytes.array()), mode);
          case Special() -> throw new PracticeException("Can't restore the special file " + path,
              "Remove `model: true` from cluster.yml.");
        }
      }
    }
  }

  private List<Path> paths() throws IOException {
    var paths = new ArrayList<Path>();
    for (var root : roots) {
      try (var found = Files.walk(root)) {
        found.forEach(paths::add);
      }
    }
    return paths;
  }

  private static Content read(Path path) throws IOException {
    if (Files.isSymbolicLink(path)) {
      return new Link(Files.readSymbolicLink(path));
    }
    var mode = Files.getPosixFilePermissions(path);
    if (Files.isDirectory(path)) {
      return new Directory(mode);
    }
    return Files.isRegularFile(path) ? new Regular(mode, ByteBuffer.wrap(Files.readAllBytes(path))) : new Special();
  }
}
