package dev.upg.run.builtin;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileTime;
import java.security.DigestInputStream;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.Map;

/**
 * The SHA-256 of files of this machine. A file that is as it was isn't read again: a package of gigabytes is asked for on each node, also while that
 * node's server is down.
 */
public final class FileSums {
  interface Opener { InputStream open(Path file) throws IOException; }

  /** What tells that a file was written to, or is another one. */
  private record State(Path file, String key, long size, FileTime modified) {
    static State of(Path file) throws IOException {
      var found = Files.readAttributes(file, BasicFileAttributes.class);
      return new State(file.toAbsolutePath(), String.valueOf(found.fileKey()), found.size(), found.lastModifiedTime());
    }
  }

  private final Map<State, String> known = new HashMap<>();
  private final Opener opener;

  public FileSums() {
    this(Files::newInputStream);
  }

  FileSums(Opener opener) {
    this.opener = opener;
  }

  /** In hexadecimal. Nodes that ask at once wait for one reading. */
  public synchronized String sha256(Path file) throws IOException {
    var before = State.of(file);
    var sum = known.get(before);
    if (sum == null) {
      sum = read(file);
      if (State.of(file).equals(before)) {
        known.put(before, sum);
      }
    }
    return sum;
  }

  private String read(Path file) throws IOException {
    try (var in = new DigestInputStream(opener.open(file), MessageDigest.getInstance("SHA-256"))) {
      in.transferTo(OutputStream.nullOutputStream());
      return HexFormat.of().formatHex(in.getMessageDigest().digest());
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException(e);
    }
  }
}
