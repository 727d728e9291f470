package dev.upg.tests.library;

import dev.upg.Executable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/**
 * What a node's disk has after a power loss, if nothing reached it but what `sync` was asked to write: every other file is there by name, and
 * empty. That is what ext4 and XFS leave behind: names in their order, contents some half a minute later. Folders that are synced aren't looked at.
 */
final class PowerLoss {
  private final Path disk;
  private final Path programs;

  /** @param folder of its own */
  PowerLoss(Path folder) throws IOException {
    disk = Files.createDirectories(folder.resolve("disk"));
    programs = Files.createDirectories(folder.resolve("programs"));
    var sync = Files.writeString(programs.resolve("sync"), """
        #!/bin/sh
        for file; do
          if [ -f "$file" ]; then cp "$file" '%s'/"$(stat -c %%i "$file")" || exit 1; fi
        done
        """.formatted(disk));
    Executable.make(sync);
  }

  /** For the shell whose `sync` is to count. */
  String prelude() {
    return "PATH='" + programs + "':$PATH\n";
  }

  /** All that is there has been on the disk for long. */
  void settle(Path home) throws IOException {
    for (var file : files(home)) {
      Files.write(onDisk(file), Files.readAllBytes(file));
    }
  }

  void strike(Path home) throws IOException {
    for (var file : files(home)) {
      var kept = onDisk(file);
      Files.write(file, Files.exists(kept) ? Files.readAllBytes(kept) : new byte[0]);
    }
  }

  private Path onDisk(Path file) throws IOException {
    return disk.resolve(Files.getAttribute(file, "unix:ino").toString());
  }

  private static List<Path> files(Path home) throws IOException {
    try (Stream<Path> all = Files.walk(home)) {
      return all.filter(Files::isRegularFile).toList();
    }
  }
}
