package dev.upg.clusters.folder;

import dev.upg.clusters.host.WorkFolder;
import dev.upg.language.source.FileErrors;
import dev.upg.practice.PracticeException;
import dev.upg.practice.PracticeFolders;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.security.DigestInputStream;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Duration;
import java.util.HexFormat;
import java.util.Map;
import java.util.zip.CRC32C;
import java.util.zip.CheckedInputStream;

/** The download cache. The registries' clients verify what they fetch; a list of checksums, written last, detects incomplete or changed entries. */
record Downloads(Workspace workspace, PracticeFolders.Context context) {
  private static final Duration TIMEOUT = Duration.ofMinutes(30);

  boolean has(Release.Packages release) {
    return Files.isDirectory(entry(release)) && Files.exists(list(entry(release)));
  }

  /**
   * Returns a directory with a subdirectory for each registry.
   *
   * @param title what messages call it
   * @param alternative what to do if the download fails; may be empty
   */
  Path fetch(Release.Packages release, String title, String alternative) throws IOException {
    var entry = entry(release);
    // A file lock only excludes other processes.
    synchronized (Downloads.class) {
      try (var lock = lockFile(entry)) {
        if (lock.tryLock() == null) {
          context.progress().accept("Waiting for another upg that is using " + entry + "…");
          lock.lock();
        }
        if (!has(release) || !Workspace.text(list(entry)).equals(sums(entry))) {
          download(release, entry, "Downloading " + title, alternative);
        }
      }
    }
    return entry;
  }

  private static FileChannel lockFile(Path entry) throws PracticeException {
    try {
      Files.createDirectories(entry.getParent());
      return FileChannel.open(Path.of(entry + ".lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
    } catch (IOException e) {
      throw new PracticeException(
          "Can't write to the download cache " + entry.getParent() + ": " + FileErrors.reason(e),
          "Set XDG_CACHE_HOME to a writable directory.");
    }
  }

  /** Straight into its final place, because a conda environment can't be moved. */
  private void download(Release.Packages release, Path entry, String what, String alternative) throws IOException {
    if (has(release)) {
      context.progress().accept("Checksum mismatch in " + entry + "; discarding it.");
    }
    Files.deleteIfExists(list(entry));
    WorkFolder.remove(entry);
    Files.createDirectories(entry);
    for (var source : release.packages().entrySet()) {
      var registry = source.getKey();
      context.progress().accept(what + " with " + registry.client + " (cached for later runs)…");
      workspace
          .run(Workspace.resource(registry.key(), source.getValue()),
              Files.createTempDirectory(workspace.path(), "download"),
              Map.of("TARGET", entry.resolve(registry.key()).toString(), "SUITE", release.debian().orElse("")), TIMEOUT)
          .require(what, ("Check that `" + registry.client + "` can reach its repositories.\n" + alternative).strip());
    }
    Files.writeString(list(entry), sums(entry));
  }

  private static Path list(Path entry) {
    return Path.of(entry + ".crc32c");
  }

  private Path entry(Release.Packages release) {
    var home = context.variable().apply("HOME").orElse(System.getProperty("user.home"));
    var cache = context.directory().resolve(context.variable().apply("XDG_CACHE_HOME").orElse(home + "/.cache"));
    var identity = release.packages() + release.debian().orElse("") + System.getProperty("os.arch");
    var hash = HexFormat.of().formatHex(digest("SHA-256").digest(identity.getBytes(StandardCharsets.UTF_8)), 0, 6);
    return cache.toAbsolutePath().resolve("upg/practice/" + release.name() + "-" + hash);
  }

  /** Every start reads up to a gigabyte, for which SHA-256 is too slow. Python rewrites its bytecode cache, so that is left out. */
  private static String sums(Path entry) throws IOException {
    var text = new StringBuilder();
    try (var files = Files.walk(entry)) {
      for (var file : files.filter(file -> Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS)).sorted().toList()) {
        if (!file.getParent().endsWith("__pycache__")) {
          try (var in = new CheckedInputStream(Files.newInputStream(file), new CRC32C())) {
            in.transferTo(OutputStream.nullOutputStream());
            text.append(in.getChecksum().getValue()).append("  ").append(entry.relativize(file)).append('\n');
          }
        }
      }
    }
    return text.toString();
  }

  static String checksum(Path file, String algorithm) throws IOException {
    try (var in = new DigestInputStream(Files.newInputStream(file), digest(algorithm))) {
      in.transferTo(OutputStream.nullOutputStream());
      return HexFormat.of().formatHex(in.getMessageDigest().digest());
    }
  }

  private static MessageDigest digest(String algorithm) {
    try {
      return MessageDigest.getInstance(algorithm);
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException(e);
    }
  }
}
