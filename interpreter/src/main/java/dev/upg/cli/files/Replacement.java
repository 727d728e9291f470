package dev.upg.cli.files;

import dev.upg.cli.terminal.Environment;
import dev.upg.language.source.FileErrors;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFileAttributeView;

/** Puts a new text in the place of a file: all of it or nothing, whatever happens; owner and permissions stay. */
public final class Replacement {
  private Replacement() {}

  /** Returns false, and says why, when it can't be written as a whole; the file is then as it was. */
  public static boolean write(Path file, String text, Environment environment) {
    try {
      write(environment.resolve(file), text);
      return true;
    } catch (IOException e) {
      environment.refuse("Can't write `" + file + "` (left unchanged): " + FileErrors.reason(e));
      return false;
    }
  }

  public static void write(Path file, String text) throws IOException {
    // What a link points to is replaced, not the link.
    var real = file.toRealPath();
    if (!Files.isWritable(real)) {
      throw new IOException("permission denied");
    }
    var next = Files.createTempFile(real.getParent(), ".upg-", ".part");
    try {
      Files.write(next, text.getBytes(StandardCharsets.UTF_8), StandardOpenOption.WRITE, StandardOpenOption.SYNC);
      keepOwner(real, next);
      Files.move(next, real, StandardCopyOption.ATOMIC_MOVE);
    } finally {
      Files.deleteIfExists(next);
    }
  }

  private static void keepOwner(Path from, Path to) throws IOException {
    var old = Files.getFileAttributeView(from, PosixFileAttributeView.class);
    var own = Files.getFileAttributeView(to, PosixFileAttributeView.class);
    if (old == null) {
      return;
    }
    var wanted = old.readAttributes();
    var has = own.readAttributes();
    if (!wanted.owner().equals(has.owner())) {
      own.setOwner(wanted.owner());
    }
    if (!wanted.group().equals(has.group())) {
      own.setGroup(wanted.group());
    }
    own.setPermissions(wanted.permissions());
  }
}
