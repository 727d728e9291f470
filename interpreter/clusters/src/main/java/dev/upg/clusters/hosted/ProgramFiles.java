package dev.upg.clusters.hosted;

import dev.upg.clusters.script.ScriptFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/** The old and the new program files of a simulated database, for installing them by hand. Configuration files are left alone. */
final class ProgramFiles {
  private static final Pattern CONFIGURATION = Pattern.compile(".*\\.(ini|cfg|lic|flags|properties|template)");

  private final Map<Path, byte[]> next = new HashMap<>();
  private final Map<Path, byte[]> old = new HashMap<>();

  /**
   * @param archive has one top-level directory
   * @param homes where the old version is installed now
   */
  ProgramFiles(Path archive, Path scratch, List<Path> homes) throws IOException {
    Files.createDirectories(scratch);
    if (archive.toString().endsWith(".zip")) {
      ScriptFiles.run("unzip", "-qo", archive.toString(), "-d", scratch.toString());
    } else {
      ScriptFiles.run("tar", "-xzf", archive.toString(), "-C", scratch.toString());
    }
    try (var files = Files.walk(scratch)) {
      for (var file : files.filter(Files::isRegularFile).filter(one -> !CONFIGURATION.matcher(one.toString()).matches())
          .toList()) {
        next.put(file.subpath(scratch.getNameCount() + 1, file.getNameCount()), Files.readAllBytes(file));
      }
    }
    for (var home : homes) {
      for (var file : next.keySet().stream().map(home::resolve).filter(Files::exists).toList()) {
        old.put(file, Files.readAllBytes(file));
      }
    }
  }

  void install(Path home, boolean newVersion) throws IOException {
    for (var name : next.keySet()) {
      var file = home.resolve(name);
      if (newVersion || old.containsKey(file)) {
        ScriptFiles.executable(file, newVersion ? next.get(name) : old.get(file));
      }
    }
  }
}
