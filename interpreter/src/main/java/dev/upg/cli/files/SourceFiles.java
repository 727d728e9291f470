package dev.upg.cli.files;

import dev.upg.language.diagnostic.Code;
import dev.upg.language.diagnostic.Diagnostic;
import dev.upg.language.diagnostic.Diagnostics;
import dev.upg.language.diagnostic.Spelling;
import dev.upg.language.parse.SourceReader;
import dev.upg.language.source.FileErrors;
import dev.upg.language.source.SourceFile;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds and reads the {@code .upg} files named on a command line. */
public final class SourceFiles {
  private static final String SUFFIX = ".upg";

  private SourceFiles() {}

  /**
   * The text of a file, named as given.
   *
   * @return empty, with a diagnostic, when it can't be read or isn't UTF-8
   */
  public static Optional<SourceFile> read(Path file, Path directory, Diagnostics diagnostics) {
    var path = directory.resolve(file);
    try (var in = Files.newInputStream(path)) {
      return SourceReader.read(in, file, diagnostics);
    } catch (IOException e) {
      diagnostics.add(e instanceof NoSuchFileException && !leadsNowhere(path)
          ? missing(file, path)
          : unreadable(file, leadsNowhere(path) ? "broken symbolic link" : FileErrors.reason(e)));
      return Optional.empty();
    }
  }

  /** The text that comes on a stream. */
  static Optional<SourceFile> read(InputStream in, Path name, Diagnostics diagnostics) {
    try {
      return SourceReader.read(in, name, diagnostics);
    } catch (IOException e) {
      diagnostics.add(unreadable(name, FileErrors.reason(e)));
      return Optional.empty();
    }
  }

  /** A broken link exists, too. */
  public static boolean exists(Path path) {
    return Files.exists(path, LinkOption.NOFOLLOW_LINKS);
  }

  /** The name of the file beside a missing one that was probably meant: without its ending, or misspelled. */
  static Optional<String> near(Path path) {
    var names = entries(path.toAbsolutePath().getParent()).filter(Files::isRegularFile)
        .map(one -> one.getFileName().toString()).toList();
    var name = path.getFileName().toString();
    return names.contains(name + SUFFIX) ? Optional.of(name + SUFFIX) : Spelling.nearest(name, names);
  }

  /** None if it is no readable directory. */
  static Stream<Path> entries(Path directory) {
    try (var entries = Files.list(directory)) {
      return entries.toList().stream();
    } catch (IOException notADirectory) {
      return Stream.empty();
    }
  }

  private static Diagnostic missing(Path file, Path path) {
    if (!Files.isDirectory(path.toAbsolutePath().getParent())) {
      return unreadable(file, "no such directory");
    }
    return Diagnostic.error(Code.UNREADABLE_FILE, "File `" + file + "` not found")
        .help(near(path).map(found -> "Did you mean `" + file.resolveSibling(found) + "`?")
            .orElse("Check the path; it is relative to the current directory."));
  }

  private static Diagnostic unreadable(Path file, String why) {
    return Diagnostic.error(Code.UNREADABLE_FILE, "Can't read `" + file + "`: " + why)
        .help("Check its path and permissions.");
  }

  private static boolean leadsNowhere(Path path) {
    return Files.isSymbolicLink(path) && Files.notExists(path);
  }

  /**
   * The file itself, or for a folder all {@code .upg} files below it, hidden folders left out, sorted; links that lead nowhere are
   * among them, to be told when they are read.
   *
   * @throws IOException also when a folder below can't be read
   */
  public static List<Path> below(Path path, Path directory) throws IOException {
    return below(path, directory, SUFFIX);
  }

  public static List<Path> below(Path path, Path directory, String suffix) throws IOException {
    var root = directory.resolve(path);
    if (!Files.isDirectory(root)) {
      return List.of(path);
    }
    try (Stream<Path> found = Files.walk(root)) {
      return found.filter(file -> Files.isRegularFile(file) || leadsNowhere(file)).map(root::relativize)
          .filter(file -> file.toString().endsWith(suffix) && !isHidden(file)).sorted().map(path::resolve).toList();
    } catch (UncheckedIOException e) {
      throw e.getCause();
    }
  }

  private static boolean isHidden(Path file) {
    return ("/" + file).contains("/.");
  }
}
