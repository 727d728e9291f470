package dev.upg.cli.commands;

import dev.upg.cli.files.ReadyMade;
import dev.upg.cli.terminal.Exit;
import dev.upg.run.session.ThisProcess;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Locale;
import java.util.Properties;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code upg version}. */
@Command(name = "version", customSynopsis = "upg version [--verbose]", description = {
    "Show the version."}, footer = {"", "Examples:", "  upg version",
        "  upg version --verbose      with build details"})
final class VersionCommand extends Subcommand {
  @Option(names = {"-v",
      "--verbose"}, description = "Also show the commit, libraries, Java version and OS.")
  private boolean verbose;

  @Override
  int execute() {
    environment.out().println(verbose ? verbose() : ThisProcess.upg());
    return Exit.FINE;
  }

  private static String verbose() {
    return details() + "\nbuilt " + built(home()) + "\nin " + home() + "\nlibraries " + libraries() + "\ndatabases "
        + ReadyMade.names().stream()
            .map(name -> name.substring(0, name.indexOf('/'))).distinct().collect(Collectors.joining(", "));
  }

  static String details() {
    return ThisProcess.upg() + "\njava " + property("java.vm.version") + " (" + property("java.vendor") + ", "
        + property("java.home") + ")\nsystem " + property("os.name") + " " + property("os.version") + ", "
        + property("os.arch") + "\nencoding " + property("stdout.encoding") + ", locale "
        + Locale.getDefault();
  }

  private static String property(String name) {
    return System.getProperty(name, "?");
  }

  /**
   * What this program was built from: the file {@code build.properties} beside its jar, which the launcher and the packages
   * write. It isn't in the jar, so that the same sources give the same jar.
   */
  private static String built(Path home) {
    var file = home.resolve("build.properties");
    if (!Files.isRegularFile(file)) {
      return "from unknown sources (" + file + " not found)";
    }
    var known = new Properties();
    try (var reader = Files.newBufferedReader(file)) {
      known.load(reader);
    } catch (IOException | IllegalArgumentException e) {
      return "from unknown sources (" + file + " can't be read: " + e.getMessage() + ")";
    }
    return "from commit " + known.getProperty("commit", "unknown")
        + (known.getProperty("changed", "").equals("yes") ? " plus uncommitted changes" : "") + ", "
        + known.getProperty("date", "date unknown") + ", with Java " + known.getProperty("java", "unknown");
  }

  /** The folder of upg's jar, which is first on the class path. A class from a package's startup archive has no location of its own. */
  private static Path home() {
    return Path.of(classPath()[0]).toAbsolutePath().getParent();
  }

  private static String[] classPath() {
    return System.getProperty("java.class.path").split(File.pathSeparator);
  }

  private static String libraries() {
    return Arrays.stream(classPath())
        .map(entry -> entry.substring(entry.lastIndexOf('/') + 1)).filter(name -> name.matches(".*-[0-9].*\\.jar"))
        .map(name -> name.replaceFirst("-([0-9].*)\\.jar$", " $1")).sorted().collect(Collectors.joining(", "));
  }
}
