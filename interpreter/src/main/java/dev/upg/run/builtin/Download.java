package dev.upg.run.builtin;

import dev.upg.run.effect.NativeFailure;
import dev.upg.run.state.Results;
import java.io.IOException;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Set;

/** A private file on this machine, which is replaced by a verified copy of a node's file or not at all. */
record Download(Path file) {
  /** Writes nothing, and fails if it is known that the file can't be written. */
  static Download to(Path directory, String name) throws NativeFailure {
    Path file;
    try {
      file = directory.resolve(name);
    } catch (InvalidPathException e) {
      throw new NativeFailure("Invalid file path: " + e.getReason());
    }
    if (name.endsWith("/") || name.startsWith("~") || (Files.exists(file) && !Files.isRegularFile(file))) {
      throw new NativeFailure("Expected the path of a regular file in `to`, but found `" + name + "`",
          "Include the file's name. A leading ~ isn't expanded.");
    }
    var above = file.resolveSibling("");
    while (!Files.exists(above)) {
      above = above.resolveSibling("");
    }
    if (!Files.isDirectory(above) || !Files.isWritable(above)) {
      throw new NativeFailure("`" + above + "` isn't a writable directory on this machine");
    }
    return new Download(file);
  }

  void copy(NodeFile source) throws NativeFailure {
    // A resume finds the part that a killed process has left by this name.
    var part = file.resolveSibling(".upg-" + Results.digest(source.node().name() + " " + file) + ".part");
    try {
      Files.createDirectories(file.resolveSibling(""), permissions("rwx------"));
      Files.deleteIfExists(part);
      try {
        receive(source, part);
        Files.move(part, file, StandardCopyOption.ATOMIC_MOVE);
      } finally {
        Files.deleteIfExists(part);
      }
    } catch (IOException e) {
      throw new NativeFailure("`" + file + "` can't be written: " + e.getMessage());
    }
  }

  private static void receive(NodeFile source, Path part) throws IOException, NativeFailure {
    long size = source.size();
    try (var channel = FileChannel.open(part, Set.of(StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE),
        permissions("rw-------")); var out = Channels.newOutputStream(channel)) {
      for (long offset = 0; offset < size; offset += NodeFile.PIECE) {
        var piece = source.piece(offset);
        out.write(piece, 0, (int) Math.min(piece.length, size - offset));
      }
      channel.force(true);
    }
    if (!source.startsWith(size, LocalFiles.OF_PROCESS.sha256(part))) {
      throw new NativeFailure("Checksum mismatch after fetching " + source.path() + " from " + source.node().name(),
          "If the file keeps changing, copy it on the node and fetch the copy.");
    }
  }

  private static FileAttribute<?> permissions(String text) {
    return PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString(text));
  }
}
