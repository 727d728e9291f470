package dev.upg.cli.commands;

import dev.upg.cli.files.ModuleDownload;
import dev.upg.cli.terminal.Exit;
import dev.upg.cli.terminal.Refusal;
import dev.upg.language.compile.ModuleLock;
import dev.upg.language.compile.ProjectFile;
import dev.upg.language.compile.ProjectFile.Invalid;
import dev.upg.language.source.FileErrors;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code upg fetch}: brings the lock file and the fetched modules in line with {@code .upg.yml}. */
@Command(name = "fetch", customSynopsis = "upg fetch [options]", description = {
    "Download the shared modules that .upg.yml names.",
    "Their commits are pinned in .upg.lock. No other command fetches them."}, sortOptions = false, footer = {"",
        "Examples:", "  upg fetch",
        "  upg fetch --locked", "",
        "Exit status: 0 success, 2 invalid input or a failed download."})
final class FetchCommand extends Subcommand {
  @Option(names = "--update", paramLabel = "NAME", description = "Pin the commit that this repository's tag points to now; may be repeated.")
  private List<String> update = List.of();

  @Option(names = "--locked", description = "For CI: fail instead of changing .upg.lock.")
  private boolean locked;

  @Override
  int execute() throws Refusal {
    try {
      fetch(ProjectFile.nearest(environment.directory()));
      return Exit.FINE;
    } catch (Invalid e) {
      throw new Refusal(List.of(e.diagnostic()));
    } catch (IOException e) {
      return environment
          .refuse("Can't write `" + ModuleLock.CACHE + "` or `" + ModuleLock.NAME + "`: " + FileErrors.reason(e));
    }
  }

  private void fetch(ProjectFile project) throws Invalid, Refusal, IOException {
    for (var name : update) {
      if (locked || !project.modules().containsKey(name)) {
        throw new Refusal(locked
            ? "`--update` changes the lock file; remove `--locked`"
            : "`--update` expects a name under `modules` in .upg.yml; found `" + name + "`");
      }
    }
    var before = ModuleLock.read(project.directory());
    var pins = new TreeMap<>(before);
    pins.entrySet().removeIf(pin -> update.contains(pin.getKey())
        || !pin.getValue().repository().equals(project.modules().get(pin.getKey())));
    if (locked && !(pins.equals(before) && pins.size() == project.modules().size())) {
      throw new Refusal(
          "`.upg.lock` doesn't match `.upg.yml`. Run `upg fetch` without `--locked`, and commit the lock file.");
    }
    var cache = project.directory().resolve(ModuleLock.CACHE);
    var due = new TreeMap<>(project.modules());
    pins.entrySet().stream().filter(pin -> pin.getValue().matches(cache.resolve(pin.getKey()))).map(Map.Entry::getKey)
        .forEach(due::remove);
    if (!due.isEmpty()) {
      try (var download = new ModuleDownload(project.directory(), environment.err())) {
        for (var module : due.entrySet()) {
          environment.activity().show("Fetching " + module.getKey());
          pins.put(module.getKey(),
              download.fetch(module.getKey(), module.getValue(), Optional.ofNullable(pins.get(module.getKey()))));
        }
        // Last, so that a failed download leaves the project as it was.
        download.install(due.keySet());
      }
    }
    if (!pins.equals(before)) {
      var written = Files.writeString(project.directory().resolve(ModuleLock.NAME + ".new"), ModuleLock.text(pins));
      Files.move(written, written.resolveSibling(ModuleLock.NAME), StandardCopyOption.ATOMIC_MOVE);
    }
    pins.forEach((name, pin) -> environment.out().println(String.join("  ", name, pin.repository().tag(), pin.commit(),
        !pin.equals(before.get(name))
            ? "pinned in " + ModuleLock.NAME
            : due.containsKey(name) ? "fetched" : "already fetched")));
    if (pins.isEmpty()) {
      environment.out().println("Nothing to fetch: no `modules` are defined in a .upg.yml.");
    }
  }
}
