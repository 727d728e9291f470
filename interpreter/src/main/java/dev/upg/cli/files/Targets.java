package dev.upg.cli.files;

import dev.upg.cli.terminal.Environment;
import dev.upg.cli.terminal.InvalidArguments;
import dev.upg.cli.terminal.Refusal;
import dev.upg.language.diagnostic.Diagnostics;
import dev.upg.language.source.FileErrors;
import dev.upg.language.source.SourceFile;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.PatternSyntaxException;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The files that a command works on, as its command line names them: files, folders, patterns, stdin. */
public final class Targets {
  /** What stands for stdin; messages call it so, too. */
  public static final Path STDIN = Path.of("-");
  private static final String SIGNS = "*?[{";

  @Parameters(arity = "0..*", paramLabel = "FILE", description = "A .upg file, a directory (searched recursively), "
      + "a quoted glob such as 'playbooks/**/*.upg', or - for stdin.")
  private List<Path> paths = List.of();

  @Option(names = "--changed-since", paramLabel = "REV", description = "Only process files changed since this git "
      + "revision, and files that use them. FILE defaults to the current directory.")
  private String revision;

  /**
   * Each file once, in the order of the command line, those of a folder by name.
   *
   * @param rewrites whether the command edits the files, which rules out ready-made playbooks
   * @throws Refusal when there is nothing to work on, or git can't tell
   */
  public Set<Path> files(Environment environment, boolean rewrites) throws IOException, Refusal {
    if (paths.isEmpty() && revision == null) {
      throw new InvalidArguments("FILE is missing");
    }
    if (paths.contains(STDIN) && (paths.size() > 1 || revision != null)) {
      throw new Refusal("`-` can't be combined with other files or `--changed-since`");
    }
    if (paths.stream().anyMatch(path -> path.toString().isEmpty())) {
      throw new Refusal("Empty file name\nUse `.` for every file in this directory.");
    }
    var files = new LinkedHashSet<Path>();
    var known = new HashSet<Path>();
    for (var typed : paths.isEmpty() ? List.of(Path.of("")) : paths) {
      var path = ReadyMade.preferOwn(typed, environment);
      if (rewrites && ReadyMade.of(path, environment).isPresent()) {
        throw new Refusal(
            "`" + path + "` is a ready-made playbook and can't be edited\n`upg new " + path + "` copies it.");
      }
      readable(path, environment).stream()
          .filter(file -> known.add(environment.resolve(file).toAbsolutePath().normalize())).forEach(files::add);
    }
    return revision == null ? files : ChangedFiles.since(revision, environment.directory()).among(files);
  }

  /** Also the files that use them. A commit that only deletes a module names no file. */
  public Set<Path> withImporters(Environment environment, boolean rewrites) throws IOException, Refusal {
    if (paths.contains(STDIN)) {
      throw new Refusal("`-` can't be combined with `--with-importers`");
    }
    var files = paths.isEmpty() && revision == null ? new LinkedHashSet<Path>() : files(environment, rewrites);
    files.addAll(ChangedFiles.importers(files, environment.directory()));
    return files;
  }

  /** The text of one of them, named as given; empty, with a diagnostic, when it can't be read. */
  public static Optional<SourceFile> read(Path path, Environment environment, Diagnostics diagnostics) {
    environment.activity().show("Checking " + path);
    if (!path.equals(STDIN)) {
      return ReadyMade.read(path, environment, diagnostics);
    }
    environment.activity().awaitInput();
    try {
      return SourceFiles.read(environment.in(), path, diagnostics);
    } finally {
      environment.activity().inputEnded();
    }
  }

  /** What is made of each file, in the order of the files; several are worked on at once. */
  public static <R> List<R> sideBySide(Collection<Path> files, Function<Path, R> work) {
    return List.copyOf(files).parallelStream().map(work).toList();
  }

  private static List<Path> readable(Path path, Environment environment) throws IOException, Refusal {
    try {
      return files(path, environment);
    } catch (FileSystemException e) {
      throw new Refusal("Can't read `" + e.getFile() + "`: " + FileErrors.reason(e)
          + "\nCheck its permissions, or list the other files explicitly.");
    } catch (PatternSyntaxException e) {
      throw new Refusal("Invalid file pattern `" + path + "`: " + e.getDescription()
          + "\n`*` matches part of a name, `**/` any directories, `[ab]` and `{one,other}` alternatives.");
    }
  }

  private static List<Path> files(Path path, Environment environment) throws IOException, Refusal {
    if (path.equals(STDIN) || ReadyMade.of(path, environment).isPresent()) {
      return List.of(path);
    }
    boolean isPattern = path.toString().chars().anyMatch(sign -> SIGNS.indexOf(sign) >= 0);
    if (!Files.exists(environment.resolve(path)) && isPattern) {
      return matching(path, environment.directory());
    }
    if (Files.notExists(environment.resolve(path))) {
      // In the words that a run uses.
      var missing = new Diagnostics();
      ReadyMade.read(path, environment, missing);
      throw new Refusal(missing.sorted());
    }
    var below = SourceFiles.below(path, environment.directory());
    if (below.isEmpty()) {
      throw new Refusal("No .upg files found in `" + (path.toString().isEmpty() ? "." : path) + "`");
    }
    return below;
  }

  /** The files that a pattern names: {@code *} within a folder, {@code **} through folders; hidden ones aren't meant. */
  private static List<Path> matching(Path pattern, Path directory) throws IOException, Refusal {
    var root = pattern.isAbsolute() ? pattern.getRoot() : Path.of("");
    for (var part : pattern) {
      if (part.toString().chars().anyMatch(sign -> SIGNS.indexOf(sign) >= 0)) {
        break;
      }
      root = root.resolve(part);
    }
    var matcher = FileSystems.getDefault().getPathMatcher("glob:" + pattern.toString().replace("**/", "{**/,}"));
    var found = Files.isDirectory(directory.resolve(root))
        ? SourceFiles.below(root, directory).stream().filter(matcher::matches).toList()
        : List.<Path>of();
    if (found.isEmpty()) {
      throw new Refusal("No .upg files match `" + pattern + "`");
    }
    return found;
  }
}
