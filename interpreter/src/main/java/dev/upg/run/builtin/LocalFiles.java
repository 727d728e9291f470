package dev.upg.run.builtin;

import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.DigestInputStream;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.Map;
import org.apache.commons.lang3.function.FailableFunction;

/**
 * Gets all that a run asks about a file of this machine from one reading, and reads it again only if it has changed. A package of gigabytes is
 * asked about for each node, also while that node's server is down.
 */
public final class LocalFiles {
  public static final LocalFiles OF_PROCESS = new LocalFiles(Files::newInputStream, "sha256sum");

  /** From this size on, a process for the checksum is worth its start. */
  static final int LARGE = 4 << 20;
  /** The attributes that change when a file is written to or replaced. */
  private static final String STATE = "unix:fileKey,size,lastModifiedTime,ctime";

  record Reading(Map<String, Object> state, String sha256, Archive archive) {}

  private final Map<Path, Reading> readings = new HashMap<>();
  private final FailableFunction<Path, InputStream, IOException> opener;
  private final String program;

  LocalFiles(FailableFunction<Path, InputStream, IOException> opener, String program) {
    this.program = program;
    this.opener = opener;
  }

  /** In hexadecimal. */
  public String sha256(Path file) throws IOException {
    return reading(file).sha256;
  }

  /** Those of these checksums, by file, that no longer match. A file that can't be read is left out. */
  public Map<String, String> changed(Map<String, String> checksums) {
    var files = new LinkedHashMap<>(checksums);
    files.entrySet().removeIf(file -> {
      try {
        return sha256(Path.of(file.getKey())).equals(file.getValue());
      } catch (IOException missing) {
        return true;
      }
    });
    return files;
  }

  /** Nodes that ask at once wait for one reading. The state is from before it, so a file that changed meanwhile is read again. */
  synchronized Reading reading(Path file) throws IOException {
    var state = Files.readAttributes(file, STATE);
    var known = readings.get(file.toAbsolutePath());
    if (known == null || !known.state.equals(state)) {
      known = read(file, state);
      readings.put(file.toAbsolutePath(), known);
    }
    return known;
  }

  private Reading read(Path file, Map<String, Object> state) throws IOException {
    if (Files.size(file) >= LARGE) {
      try (var digest = new Sha256sum(program)) {
        return read(file, state, digest);
      } catch (IOException e) {
        // The program may be missing or broken. If the file is the cause, reading it fails again.
      }
    }
    try {
      return read(file, state, MessageDigest.getInstance("SHA-256"));
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException(e);
    }
  }

  private Reading read(Path file, Map<String, Object> state, MessageDigest digest) throws IOException {
    try (var raw = opener.apply(file)) {
      var in = new BufferedInputStream(new DigestInputStream(raw, digest), Archive.BUFFER) {
        @Override
        public void close() {
          // The checksum also needs what the archive's reader has left.
        }
      };
      var archive = Archive.read(file, in);
      in.transferTo(OutputStream.nullOutputStream());
      var sum = digest.digest();
      if (sum.length == 0) {
        throw new IOException(program + " has failed");
      }
      return new Reading(state, HexFormat.of().formatHex(sum), archive);
    }
  }
}
