package dev.upg.cli.commands;

import dev.upg.cli.files.ReadyMade;
import dev.upg.cli.files.SourceFiles;
import dev.upg.cli.linting.LintConfig;
import dev.upg.cli.terminal.Environment;
import dev.upg.cli.terminal.Exit;
import dev.upg.language.source.FileErrors;
import dev.upg.language.source.Resources;
import dev.upg.practice.PracticeFolders;
import dev.upg.transport.host.ShellQuote;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code upg new}. */
@Command(name = "new", customSynopsis = {"upg new NAME [--from PLAYBOOK]",
    "       upg new database NAME"}, description = {
        "Create a playbook, or the module and playbooks for a database."}, footer = {"", "Examples:",
            "  upg new restart               restart.upg and restart.ini",
            "  upg new upgrades/kv.upg       creates the directory if needed",
            "  upg new kafka/upgrade         a copy, with its example inventory",
            "  upg new ours --from kafka/upgrade",
            "  upg new database mariadb      a directory with a module, four playbooks,",
            "                                tests, and a practice cluster of toy servers", "",
            "Existing files are never overwritten.", "",
            "Exit status: 0 created, 2 not created."})
final class NewCommand extends Subcommand {
  private static final String SUFFIX = ".upg";
  private static final String DATABASE = "database";

  /** What a shell offers for the first word, for picocli. */
  static final class Kinds implements Iterable<String> {
    @Override
    public Iterator<String> iterator() {
      return List.of(DATABASE).iterator();
    }
  }

  @Parameters(index = "0", paramLabel = "NAME", completionCandidates = Kinds.class, description = "Base name of a playbook and its inventory.")
  private String name;

  @Parameters(index = "1", arity = "0..1", hidden = true)
  private Optional<Path> database = Optional.empty();

  @Option(names = "--from", paramLabel = "PLAYBOOK", completionCandidates = ReadyMade.Names.class, description = "Copy this ready-made playbook. Default: the one called NAME, if there is one.")
  private Optional<String> from = Optional.empty();

  @Override
  int execute() {
    if (database.isPresent()) {
      return name.equals(DATABASE) && from.isEmpty()
          ? new NewDatabase(environment, database.get()).create()
          : environment.refuse("Expected `upg new NAME [--from PLAYBOOK]` or `upg new database NAME`");
    }
    var stem = name.endsWith(SUFFIX) ? name.substring(0, name.length() - SUFFIX.length()) : name;
    var title = stem.substring(stem.lastIndexOf('/') + 1);
    if (title.isBlank() || title.equals(".") || title.equals("..")
        || title.codePoints().anyMatch(Character::isISOControl)) {
      return environment.refuse("`" + name + "` is not a valid file name\nExample: `upg new restart`.");
    }
    var original = ReadyMade.named(from.orElse(stem));
    if (from.isPresent() && original.isEmpty()) {
      return environment.refuse(PlaybooksCommand.unknown(from.get()));
    }
    Path playbook;
    Path inventory;
    try {
      playbook = Path.of(stem + SUFFIX);
      inventory = Path.of(stem + ".ini");
    } catch (InvalidPathException e) {
      return environment.refuse("`" + name + "` is not a valid file name: " + e.getReason());
    }
    return obstacle(playbook, environment).or(() -> obstacle(inventory, environment)).map(environment::refuse)
        .orElseGet(() -> write(title, original, playbook, inventory));
  }

  /** Why a file can't be created. */
  static Optional<String> obstacle(Path file, Environment environment) {
    if (SourceFiles.exists(environment.resolve(file))) {
      return Optional.of("`" + file + "` already exists; nothing was written\nChoose another name, or move the file.");
    }
    return Stream.iterate(file.getParent(), Objects::nonNull, Path::getParent)
        .filter(folder -> Files.exists(environment.resolve(folder)) && !Files.isDirectory(environment.resolve(folder)))
        .findFirst().map(folder -> "Can't write `" + file + "`: `" + folder + "` is not a directory");
  }

  static String unwritable(Path path, String reason) {
    return "Can't write `" + path + "`: " + reason + "\nCheck the directory and its permissions.";
  }

  /** Selects the production profile for a folder, unless that would override settings or apply to other playbooks. Returns whether it did. */
  static boolean writeLintSettings(Path folder) throws IOException {
    Files.createDirectories(folder);
    try {
      if (!LintConfig.FILE.nearest(folder).isEmpty() || !SourceFiles.below(Path.of(""), folder).isEmpty()) {
        return false;
      }
    } catch (AccessDeniedException e) {
      return false;
    }
    Files.writeString(folder.resolve(LintConfig.FILE.toString()), template("lint.yml"), StandardOpenOption.CREATE_NEW);
    return true;
  }

  private int write(String title, Optional<ReadyMade> original, Path playbook, Path inventory) {
    boolean hasSettings;
    try {
      hasSettings = writeLintSettings(environment.resolve(playbook).toAbsolutePath().normalize().getParent());
      if (original.isPresent()) {
        write(playbook, original.get().copy());
        write(inventory, Files.readString(original.get().inventory()));
      } else {
        write(playbook, template("playbook.upg").replace("@TITLE@", escaped(title)));
        write(inventory, template("inventory.ini"));
      }
    } catch (IOException e) {
      return environment.refuse(unwritable(playbook, FileErrors.reason(e)));
    }
    var words = ShellQuote.word(playbook.toString());
    environment.out().println("Created " + playbook + " and " + inventory
        + original.map(found -> " from the ready-made " + found.name()).orElse(""));
    if (hasSettings) {
      environment.out().println("Created " + playbook.resolveSibling(LintConfig.FILE.toString())
          + ": lint fails on what can cause an outage or lose data");
    }
    if (original.isPresent()) {
      var practice = original.get().file().resolveSibling("practice");
      environment.out()
          .println("""

              Try it:      upg run %1$s --practice%2$s
              Preview it:  upg plan %1$s -i %3$s

              First put your servers in the inventory. The playbook's parameters are at its top.
              Manual: %4$s""".formatted(words,
              Files.exists(practice.resolve(PracticeFolders.FILE)) ? " " + ShellQuote.word(practice.toString()) : "",
              ShellQuote.word(inventory.toString()), practice.resolveSibling("README.md")));
      return Exit.FINE;
    }
    environment.out().println("""

        Check it:    upg lint %s
        Run it:      upg run %s -i %s

        The example runs on this machine and changes nothing. Add your servers to the inventory
        and your checks and commands to the playbook. Run `upg doc` to browse the library."""
        .formatted(hasSettings && playbook.getParent() == null ? words : "--profile production " + words, words,
            ShellQuote.word(inventory.toString())));
    return Exit.FINE;
  }

  private void write(Path file, String text) throws IOException {
    Files.writeString(environment.resolve(file), text, StandardOpenOption.CREATE_NEW);
  }

  private static String escaped(String title) {
    return title.replace("\\", "\\\\").replace("\"", "\\\"").replace("$", "\\$");
  }

  static String template(String file) {
    return Resources.text("/new/" + file);
  }
}
