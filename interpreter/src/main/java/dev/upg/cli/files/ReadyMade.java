package dev.upg.cli.files;

import dev.upg.cli.terminal.Environment;
import dev.upg.language.check.CheckedProgram;
import dev.upg.language.compile.Compiler;
import dev.upg.language.diagnostic.Code;
import dev.upg.language.diagnostic.Diagnostic;
import dev.upg.language.diagnostic.Diagnostics;
import dev.upg.language.diagnostic.Spelling;
import dev.upg.language.library.Library;
import dev.upg.language.parse.Parser;
import dev.upg.language.parse.SourceReader;
import dev.upg.language.source.SourceFile;
import dev.upg.language.tree.Docs;
import dev.upg.language.tree.SourceUnit;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;

/**
 * A playbook that comes with upg. They are files in the package or the checkout, because their practice clusters are scripts.
 *
 * @param name such as {@code kafka/upgrade}
 */
public record ReadyMade(String name, Path file) {
  public static final String HELP = "A .upg file, or a ready-made playbook such as kafka/upgrade.";

  private static final String SUFFIX = ".upg";
  private static final String INVENTORY = "inventory.example.ini";

  /** The listed names, for picocli. */
  public static final class Names implements Iterable<String> {
    @Override
    public Iterator<String> iterator() {
      return names().iterator();
    }
  }

  public static Optional<ReadyMade> named(String name) {
    return Optional.of(name).filter(text -> text.matches("[\\w-]+/[\\w-]+")).flatMap(text -> directory())
        .map(directory -> new ReadyMade(name, directory.resolve(name + SUFFIX)))
        .filter(found -> Files.isRegularFile(found.file) && Files.exists(found.inventory()));
  }

  /** Empty if the user has a file at that path. */
  public static Optional<ReadyMade> of(Path playbook, Environment environment) {
    return SourceFiles.exists(environment.resolve(playbook)) ? Optional.empty() : named(playbook.toString());
  }

  /** The user's own {@code kafka/upgrade.upg} wins over the ready-made {@code kafka/upgrade}, too. */
  public static Path preferOwn(Path typed, Environment environment) {
    var own = Path.of(typed + SUFFIX);
    return of(typed, environment).isPresent() && SourceFiles.exists(environment.resolve(own)) ? own : typed;
  }

  /** The playbook that another one's {@code @rollback} names, as it would be typed: a file beside that one, or else a ready-made one. */
  public static Path rollback(Path playbook, String name, Environment environment) {
    if (of(playbook, environment).isPresent()) {
      return playbook.resolveSibling(name.replaceFirst("\\.upg$", ""));
    }
    var file = playbook.resolveSibling(name).normalize();
    return SourceFiles.exists(environment.resolve(file)) || named(name).isEmpty() ? file : Path.of(name);
  }

  /** Its text, with the declarations that it imports from other playbooks. */
  public String text() throws IOException {
    return SingleFile.of(file);
  }

  /** Its text for a copy in another directory, whose way back is still the ready-made one. */
  public String copy() throws IOException {
    return text().replaceFirst("(?m)^(## @rollback )(.+)\\.upg(?= for |$)",
        "$1" + Path.of(name).getParent() + "/$2");
  }

  /** Where a playbook lies, ready-made or not. */
  public static Path locate(Path playbook, Environment environment) {
    return of(playbook, environment).map(ReadyMade::file).orElseGet(() -> environment.resolve(playbook));
  }

  /** Reads a playbook, ready-made or not. Messages and journals call it as it was given. */
  public static Optional<SourceFile> read(Path playbook, Environment environment, Diagnostics diagnostics) {
    var found = of(playbook, environment);
    if (found.isPresent()) {
      return SourceReader.read(found.get().file, playbook, diagnostics);
    }
    var near = SourceFiles.exists(environment.resolve(playbook))
        || SourceFiles.near(environment.resolve(playbook)).isPresent()
            ? Optional.<String>empty()
            : advice(playbook.toString());
    near.ifPresent(advice -> diagnostics
        .add(Diagnostic.error(Code.UNREADABLE_FILE, "Playbook `" + playbook + "` not found").help(advice)));
    return near.isPresent() ? Optional.empty() : SourceFiles.read(playbook, environment.directory(), diagnostics);
  }

  /** Reads and compiles it. Empty if it has errors, or is a module. */
  public static Optional<CheckedProgram> compile(Path playbook, Environment environment, Diagnostics diagnostics) {
    return read(playbook, environment, diagnostics).flatMap(source -> {
      var compilation = new Compiler(Library.standard()).compile(source, locate(playbook, environment));
      compilation.diagnostics().forEach(diagnostics::add);
      return compilation.program();
    });
  }

  /** What to type instead of an unknown name; empty if it resembles no ready-made playbook. */
  public static Optional<String> advice(String typed) {
    var name = typed.replaceAll("^playbooks/|\\.upg$", "");
    if (named(name).isPresent()) {
      return Optional.of("Did you mean the ready-made `" + name + "`?");
    }
    var names = names();
    var parts = name.split("/", -1);
    var databases = names.stream().map(one -> one.substring(0, one.indexOf('/'))).distinct().toList();
    return nearest(parts[0], databases).filter(any -> parts.length == 2 || (name.equals(typed) && parts.length == 1))
        .map(database -> {
          var jobs = names.stream().filter(one -> one.startsWith(database + "/")).toList();
          return nearest(parts[parts.length - 1],
              jobs.stream().map(one -> one.substring(database.length() + 1)).toList())
              .map(job -> "Did you mean the ready-made `" + database + "/" + job + "`?")
              .orElse("The ready-made playbooks for " + database + " are " + String.join(", ", jobs) + ".");
        });
  }

  private static Optional<String> nearest(String word, List<String> known) {
    return known.contains(word) ? Optional.of(word) : Spelling.nearest(word, known);
  }

  /** By name, without those marked {@code @internal}. */
  public static List<ReadyMade> listed() {
    return directory().stream().flatMap(SourceFiles::entries).flatMap(SourceFiles::entries)
        .map(file -> file.subpath(file.getNameCount() - 2, file.getNameCount()).toString())
        .filter(path -> path.endsWith(SUFFIX)).map(path -> path.substring(0, path.length() - SUFFIX.length())).sorted()
        .flatMap(name -> named(name).stream()).filter(one -> one.doc().filter(Docs::isListed).isPresent()).toList();
  }

  public static List<String> names() {
    return listed().stream().map(ReadyMade::name).toList();
  }

  /** The comment above {@code playbook}; empty if the file isn't a playbook. */
  public Optional<String> doc() {
    var ignored = new Diagnostics();
    return SourceReader.read(file, ignored).flatMap(text -> Parser.parse(text, ignored))
        .flatMap(unit -> unit instanceof SourceUnit.Playbook playbook ? Optional.of(playbook.doc()) : Optional.empty());
  }

  public Path inventory() {
    return file.resolveSibling(INVENTORY);
  }

  /** Found from upg's own code, which is in {@code lib/upg} of a package, or below {@code interpreter/target} of a checkout. */
  public static Optional<Path> directory() {
    // A class that comes from a package's startup cache has no code source, but still has its resource.
    var own = ReadyMade.class.getResource("ReadyMade.class").toString();
    var code = Path.of(URI.create(own.replaceFirst("^jar:", "")));
    for (var folder = code; folder != null; folder = folder.getParent()) {
      if (folder.endsWith("lib/upg") || folder.endsWith("interpreter/target")) {
        return Optional
            .of(folder.resolve(folder.endsWith("upg") ? "../../share/upg/playbooks" : "../../playbooks").normalize());
      }
    }
    return Optional.empty();
  }
}
