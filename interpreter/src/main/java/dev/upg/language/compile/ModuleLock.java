package dev.upg.language.compile;

import dev.upg.language.compile.ProjectFile.Invalid;
import dev.upg.language.compile.ProjectFile.Repository;
import dev.upg.language.source.FileErrors;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;

/** {@code .upg.lock}: the commit of each shared repository, and a checksum that verifies its fetched files without git. */
public final class ModuleLock {
  public static final String NAME = ".upg.lock";
  /** Has a directory for each repository. Like the lock file, it is next to {@code .upg.yml}. */
  public static final String CACHE = ".upg/modules";
  private static final Pattern LINE = Pattern
      .compile("(" + ProjectFile.MODULE_NAME + ") (.+) (\\S+) ([0-9a-f]{40,64}) sha256:([0-9a-f]{64})");

  public record Pin(Repository repository, String commit, String checksum) {
    /** Whether a directory has exactly the pinned files. */
    public boolean matches(Path directory) {
      try {
        return checksum.equals(ModuleLock.checksum(directory));
      } catch (IOException | UncheckedIOException e) {
        return false;
      }
    }
  }

  private ModuleLock() {}

  public static boolean isFetched(Path file) {
    return file.toString().contains("/" + CACHE + "/");
  }

  /** The pins by name; none if there is no lock file. */
  public static Map<String, Pin> read(Path project) throws Invalid {
    var help = "Restore it from version control, or delete it and run `upg fetch` to pin all tags again.";
    var pins = new TreeMap<String, Pin>();
    try {
      var lines = Files.exists(project.resolve(NAME)) ? Files.readAllLines(project.resolve(NAME)) : List.<String>of();
      for (int i = 0; i < lines.size(); i++) {
        var text = lines.get(i).replace("\uFEFF", "").strip();
        var line = LINE.matcher(text);
        if (line.matches() && !pins.containsKey(line.group(1))) {
          pins.put(line.group(1), new Pin(new Repository(line.group(2), line.group(3)), line.group(4), line.group(5)));
        } else if (!text.isEmpty() && !text.startsWith("#")) {
          throw new Invalid("Invalid or repeated entry in `" + NAME + "`, line " + (i + 1), help);
        }
      }
    } catch (IOException e) {
      throw new Invalid("Can't read `" + NAME + "`: " + FileErrors.reason(e), help);
    }
    return pins;
  }

  public static String text(Map<String, Pin> pins) {
    var text = new StringBuilder("# Written by `upg fetch`. Commit this file.\n");
    pins.forEach((name, pin) -> text
        .append(
            String.join(" ", name, pin.repository.url(), pin.repository.tag(), pin.commit, "sha256:" + pin.checksum))
        .append('\n'));
    return text.toString();
  }

  /** Covers the names and contents of the {@code .upg} files below a directory. */
  public static String checksum(Path directory) throws IOException {
    try (var files = Files.walk(directory)) {
      var digest = MessageDigest.getInstance("SHA-256");
      for (var file : files.filter(one -> one.toString().endsWith(".upg") && Files.isRegularFile(one)).sorted()
          .toList()) {
        var bytes = Files.readAllBytes(file);
        digest.update((directory.relativize(file) + "\0" + bytes.length + "\0").getBytes(StandardCharsets.UTF_8));
        digest.update(bytes);
      }
      return HexFormat.of().formatHex(digest.digest());
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException(e);
    }
  }
}
