package dev.upg.cli.files;

import dev.upg.cli.terminal.Environment;
import dev.upg.language.compile.ProjectFile;
import dev.upg.language.compile.SharedModules;
import dev.upg.language.diagnostic.Diagnostics;
import dev.upg.language.source.SourceFile;
import dev.upg.run.session.Continuation;
import dev.upg.run.session.PinnedLibrary;
import dev.upg.run.session.PlanFile;
import dev.upg.run.session.RunIdentity;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * The playbook and modules that a run was started with. They replace the local files if the run is in a store, where those may be missing or
 * from another commit, and if the playbook is ready-made, because upg may have been upgraded since.
 *
 * @param texts by file name
 */
public record StoredPlaybook(SourceFile playbook, Map<String, String> texts) {
  /** The fact of a run whose playbook was given by name. */
  public static final String READY_MADE = "ready-made";

  public static boolean isReadyMade(Continuation run) {
    return run.contents().opened().facts().containsKey(READY_MADE);
  }

  /** Empty if the local files are to be used, which {@code --accept-changes} asks for. */
  public static Optional<StoredPlaybook> forResume(Continuation run, Environment environment, Consumer<String> hint) {
    var stored = of(run).filter(found -> !run.acceptChanges() || local(found.playbook.name(), environment).isEmpty());
    stored.ifPresent(found -> new TreeMap<>(found.texts).forEach((name, text) -> {
      // What a ready-made playbook imports is never a local file.
      boolean mayBeLocal = !isReadyMade(run) || name.equals(found.playbook.name());
      if (mayBeLocal && local(name, environment).filter(other -> !other.equals(text)).isPresent()) {
        hint.accept("Using the stored copy of `" + name
            + "`. The local file differs; to use it instead, pass `--accept-changes`.");
      }
    }));
    return stored;
  }

  /** The ready-made playbook as it was in the release that made the plan. */
  public static Optional<StoredPlaybook> forPlan(PlanFile plan, Path playbook, Environment environment) {
    return ReadyMade.of(playbook, environment).flatMap(found -> PinnedLibrary.playbook(plan, found.name())
        .map(text -> new StoredPlaybook(new SourceFile(found.name(), text), PinnedLibrary.importedPlaybooks(plan))));
  }

  /** A retried job may have the same files at another path. Empty if they differ, so that the difference is reported. */
  public static Optional<StoredPlaybook> forRetry(Continuation run, Path playbook, Environment environment) {
    if (isReadyMade(run) && !SourceFiles.exists(environment.resolve(playbook))) {
      return of(run).filter(found -> found.playbook.name().equals(playbook.toString()));
    }
    return of(run).filter(found -> found.texts.entrySet().stream().allMatch(file -> {
      var before = Path.of(found.playbook.name()).toAbsolutePath().getParent();
      var now = playbook.resolveSibling(before.relativize(Path.of(file.getKey()).toAbsolutePath()));
      return local(now.toString(), environment).equals(Optional.of(file.getValue()));
    }));
  }

  /**
   * The run's own copy of its shared modules, by name.
   *
   * @param takesChanges then it is empty if the project has fetched other versions
   */
  public static Map<String, String> sharedModules(Continuation run, Path playbook, boolean takesChanges,
      Environment environment, Consumer<String> hint) {
    var texts = new TreeMap<>(run.sources().texts());
    texts.keySet().removeIf(name -> !isShared(name, run) || SourceFiles.exists(environment.resolve(Path.of(name))));
    var project = new SharedModules(environment.resolve(playbook));
    var hints = new LinkedHashSet<String>();
    for (var file : texts.entrySet()) {
      var name = Path.of(file.getKey());
      var using = "Using the run's copy of `" + name.getName(0) + "`. ";
      try {
        if (!local(project.locate(name, input -> {}).toString(), environment).equals(Optional.of(file.getValue()))) {
          if (takesChanges) {
            return Map.of();
          }
          hints.add(using + "The fetched version differs; to use it instead, pass `--accept-changes`.");
        }
      } catch (ProjectFile.Invalid e) {
        hints.add(using + e.getMessage() + ".");
      }
    }
    hints.forEach(hint);
    return texts;
  }

  /** The playbook's own directory may have a name like a shared repository's. */
  private static boolean isShared(String name, Continuation run) {
    return SharedModules.isName(name)
        && !Path.of(run.contents().opened().facts().get("playbook")).startsWith(Path.of(name).getName(0));
  }

  public static Optional<StoredPlaybook> of(Continuation run) {
    var name = run.contents().opened().facts().get("playbook");
    var texts = new HashMap<>(run.sources().texts());
    texts.keySet().removeIf(file -> RunIdentity.isOfLibrary(file) || isShared(file, run));
    return Optional.ofNullable(texts.get(name)).map(text -> new StoredPlaybook(new SourceFile(name, text), texts));
  }

  private static Optional<String> local(String name, Environment environment) {
    return SourceFiles.read(Path.of(name), environment.directory(), new Diagnostics()).map(SourceFile::text);
  }
}
