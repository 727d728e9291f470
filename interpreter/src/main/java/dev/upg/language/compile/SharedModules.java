package dev.upg.language.compile;

import dev.upg.language.compile.ProjectFile.Invalid;
import dev.upg.language.diagnostic.Spelling;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;

/** Finds {@code @ops/lb.upg} among the files that {@code upg fetch} has downloaded. It never fetches. Not thread-safe. */
public final class SharedModules {
  private final Path directory;
  private final Set<String> verified = new HashSet<>();

  /** The project is that of the {@code .upg.yml} nearest to this file. */
  public SharedModules(Path file) {
    this.directory = file.toAbsolutePath().resolveSibling(".").normalize();
  }

  /** Files with the same result get the same module for each name. */
  Path project() {
    try {
      var project = ProjectFile.nearest(directory);
      return project.modules().isEmpty() ? Path.of("") : project.directory();
    } catch (Invalid reportedAtTheImport) {
      return directory;
    }
  }

  public static boolean isName(String path) {
    return path.matches("@[\\w-]+/.+");
  }

  /**
   * The path for a name, once the settings, the lock file and the fetched files are found to agree. It needn't exist.
   *
   * @param dependsOn is told of the files whose change may change the result
   */
  public Path locate(Path module, Consumer<Path> dependsOn) throws Invalid {
    for (var folder = directory; folder != null; folder = folder.getParent()) {
      ProjectFile.NAME.spellings(folder).forEach(dependsOn);
    }
    var project = ProjectFile.nearest(directory);
    var name = module.getName(0).toString().substring(1);
    var cache = project.directory().resolve(ModuleLock.CACHE);
    var file = cache.resolve(module.toString().substring(1));
    List.of(project.directory().resolve(ModuleLock.NAME), cache, file).forEach(dependsOn);
    if (!verified.contains(name)) {
      verify(project, name, cache.resolve(name));
      verified.add(name);
    }
    return file;
  }

  private static void verify(ProjectFile project, String name, Path files) throws Invalid {
    var wanted = project.modules().get(name);
    if (wanted == null) {
      throw new Invalid("The repository `" + name + "` is not defined in `" + ProjectFile.NAME + "`",
          Spelling.nearest(name, project.modules().keySet()).map(near -> "Did you mean `@" + near + "`?")
              .orElse(ProjectFile.MODULE_HELP));
    }
    var fetch = "Run `upg fetch` in `" + project.directory() + "`";
    var pin = ModuleLock.read(project.directory()).get(name);
    if (pin == null || !pin.repository().equals(wanted)) {
      throw new Invalid(
          "`" + ModuleLock.NAME + "` doesn't pin `" + name + "` to " + wanted.tag() + " of " + wanted.url(),
          fetch + ", and commit the lock file.");
    }
    if (!Files.exists(files)) {
      throw new Invalid("The repository `" + name + "` has not been fetched", fetch + ".");
    }
    if (!pin.matches(files)) {
      throw new Invalid("The files in `" + ModuleLock.CACHE + "/" + name + "` don't match `" + ModuleLock.NAME + "`",
          fetch + " to replace them.");
    }
  }
}
