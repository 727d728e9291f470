package dev.upg.cli.files;

import dev.upg.cli.terminal.Refusal;
import dev.upg.language.compile.ModuleLock;
import dev.upg.language.compile.ProjectFile;
import dev.upg.language.compile.SharedModules;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Files that differ from a revision of git, or are new to it, and those that use such a file: what was right with the old
 * module may be wrong with the new one.
 */
final class ChangedFiles {
  private static final Pattern USE = Pattern.compile("(?m)^\\s*use\\s+\"([^\"$\\\\]+)\"");

  private final Path directory;
  private final Git git;
  /** Whether a missing import counts as changed, even if git doesn't say so. */
  private final boolean countsMissing;
  private final Set<Path> changed = new HashSet<>();
  private final Map<Path, Boolean> known = new HashMap<>();

  private ChangedFiles(Path directory, String option, boolean countsMissing) {
    this.directory = directory;
    this.git = new Git(directory, option, "Install git, or list the files to check.");
    this.countsMissing = countsMissing;
  }

  static ChangedFiles since(String revision, Path directory) throws IOException, Refusal {
    var files = new ChangedFiles(directory, "`--changed-since`", true);
    var top = Path.of(files.git("rev-parse", "--show-toplevel").strip());
    if (files.git.run("rev-parse", "--verify", "--quiet", "--end-of-options", revision + "^{commit}").code() != 0) {
      throw new Refusal("Unknown git revision `" + revision
          + "`\nIn CI, fetch it first (`git fetch origin main`) or check out the full history.");
    }
    files.addDifferences(top, revision);
    files.add(top, files.git("ls-files", "-z", "--others", "--exclude-standard", "--full-name", "--", top.toString()));
    return files;
  }

  /** The other files in the directory that use one of these, or a file whose change is staged. */
  static Set<Path> importers(Set<Path> named, Path directory) throws IOException, Refusal {
    var files = new ChangedFiles(directory, "`--with-importers`", false);
    var top = files.git.run("rev-parse", "--show-toplevel");
    if (top.code() == 0) {
      files.addDifferences(Path.of(top.text().strip()), "--cached");
    }
    for (var file : named) {
      files.changed.add(real(directory.resolve(file)));
    }
    var others = new LinkedHashSet<Path>();
    for (var file : SourceFiles.below(Path.of(""), directory)) {
      if (Files.exists(directory.resolve(file)) && !files.changed.contains(real(directory.resolve(file)))) {
        others.add(file);
      }
    }
    return files.among(others);
  }

  private void addDifferences(Path top, String from) throws IOException, Refusal {
    add(top, git("-c", "diff.relative=false", "diff", "--name-only", "--no-renames", "-z", from, "--"));
  }

  private void add(Path top, String paths) {
    Stream.of(paths.split("\0")).filter(path -> !path.isEmpty()).forEach(path -> changed.add(top.resolve(path)));
  }

  private static Path real(Path file) throws IOException {
    return Files.exists(file) ? file.toRealPath() : file.normalize();
  }

  Set<Path> among(Set<Path> files) throws IOException {
    var found = new LinkedHashSet<Path>();
    for (var file : files) {
      if (!Files.exists(directory.resolve(file)) || isChanged(directory.resolve(file).toRealPath())) {
        found.add(file);
      }
    }
    return found;
  }

  private boolean isChanged(Path file) throws IOException {
    var before = known.putIfAbsent(file, changed.contains(file));
    if (before != null || known.get(file)) {
      return known.get(file);
    }
    for (var used : used(file)) {
      if (Files.exists(used) ? isChanged(used.toRealPath()) : countsMissing || changed.contains(used.normalize())) {
        known.put(file, true);
      }
    }
    return known.get(file);
  }

  /** The files of one's own that a file uses; what isn't text has none, and is told when it's read. */
  private List<Path> used(Path file) throws IOException {
    var used = new ArrayList<Path>();
    var matcher = USE.matcher(new String(Files.readAllBytes(file), StandardCharsets.UTF_8));
    while (matcher.find()) {
      var local = file.resolveSibling(matcher.group(1));
      if (SharedModules.isName(matcher.group(1)) && !Files.exists(local)) {
        changed.stream()
            .filter(one -> (ProjectFile.NAME.spellings(one.getParent()).contains(one) || one.endsWith(ModuleLock.NAME))
                && file.startsWith(one.getParent()))
            .forEach(used::add);
      } else {
        used.add(local);
      }
    }
    return used;
  }

  private String git(String... arguments) throws IOException, Refusal {
    var answer = git.run(arguments);
    if (answer.code() != 0) {
      throw new Refusal("git can't list the changed files: " + answer.err().strip());
    }
    return answer.text();
  }
}
