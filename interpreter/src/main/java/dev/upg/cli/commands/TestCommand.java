package dev.upg.cli.commands;

import dev.upg.cases.CaseResult;
import dev.upg.cases.InvalidCase;
import dev.upg.cases.Recorder;
import dev.upg.cli.files.ReadyMade;
import dev.upg.cli.files.SourceFiles;
import dev.upg.cli.options.StoreOptions;
import dev.upg.cli.terminal.Exit;
import dev.upg.cli.terminal.Refusal;
import dev.upg.language.source.FileErrors;
import dev.upg.run.session.EarlierRuns;
import dev.upg.show.evidence.EvidenceReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code upg test}: runs {@code .case} files, or records one from a run. */
@Command(name = "test", customSynopsis = {"upg test [PATH ...] [--format FORMAT]",
    "       upg test FILE.case --from-run RUN [-i FILE]"}, description = {
        "Test playbooks and modules against recorded responses.",
        "No node is contacted, and waits take no time."}, footer = {"",
            "A test is a .case file. It lists every request, with the response below it:",
            "  playbook ../restart.upg", "  inventory hosts.ini", "  fails web-1 is not healthy",
            "  on web-1: systemctl is-active web", "    out failed", "    exit 3", "", "Examples:", "  upg test",
            "  upg test tests --format junit > tests.xml", "  upg test tests/upgrade.case --from-run 20261121-0203", "",
            "Exit status: 0 all passed, 1 some failed or are invalid, 2 nothing was run."})
final class TestCommand extends Subcommand {
  private static final String SUFFIX = ".case";

  enum Format { text, junit }

  @Parameters(paramLabel = "PATH", description = "Test files, or directories to search (default: the current directory).")
  private List<Path> paths = new ArrayList<>();

  @Option(names = "--format", paramLabel = "FORMAT", description = "text (the default) or junit.")
  private Optional<Format> format = Optional.empty();

  @Option(names = "--from-run", paramLabel = "RUN", description = "Write a new test from this run, with secrets masked. Takes a run name or a unique prefix.")
  private Optional<String> run = Optional.empty();

  @Option(names = {"-i",
      "--inventory"}, paramLabel = "FILE", description = "The new test's inventory (default: write one from the run).")
  private Optional<Path> inventory = Optional.empty();

  @Option(names = "--store", paramLabel = "URL", description = "Where that run is kept, as for `upg runs`.")
  private Optional<String> store = Optional.empty();

  @Override
  int execute() throws IOException, InterruptedException, Refusal {
    if (run.isPresent()) {
      return paths.size() != 1 || !paths.getFirst().toString().endsWith(SUFFIX) || format.isPresent()
          ? environment
              .refuse("`--from-run` takes one new .case file and no `--format`: `upg test NAME.case --from-run RUN`")
          : StoreOptions.of(store).use(environment, runs -> record(new EarlierRuns(runs).find(run)));
    }
    if (inventory.isPresent() || store.isPresent()) {
      return environment
          .refuse("`-i` and `--store` need `--from-run`. A test names its inventory with `inventory FILE`");
    }
    return test(files());
  }

  private Set<Path> files() throws Refusal {
    var files = new LinkedHashSet<Path>();
    for (var path : paths.isEmpty() ? List.of(Path.of(".")) : paths) {
      try {
        var real = environment.resolve(path).toRealPath();
        var found = SourceFiles.below(real, environment.directory(), SUFFIX).stream()
            .map(file -> path.resolve(real.relativize(file)).normalize())
            .filter(file -> file.toString().endsWith(SUFFIX)).toList();
        if (found.isEmpty()) {
          throw new Refusal("No tests found in `" + path + "`. A test is a .case file; see `upg help test`");
        }
        files.addAll(found);
      } catch (IOException e) {
        throw new Refusal("Can't read `" + path + "`: " + FileErrors.reason(e));
      }
    }
    return files;
  }

  private int test(Set<Path> files) {
    boolean isJunit = format.equals(Optional.of(Format.junit));
    var text = isJunit ? environment.err() : environment.out();
    var results = new ArrayList<CaseResult>();
    for (var file : files) {
      environment.activity().show("Testing " + file);
      results.add(CaseResult.of(file.toString(), environment.resolve(file)));
      text.print(results.getLast().text());
      text.flush();
    }
    text.println("\n" + CaseResult.summary(results));
    if (isJunit) {
      CaseResult.junit(results, environment.out());
    }
    return results.stream().allMatch(CaseResult::passed) ? Exit.FINE : Exit.PROBLEMS;
  }

  private int record(EarlierRuns.Found found) {
    var file = paths.getFirst();
    var hosts = inventory.orElse(Path.of(file.toString().replaceFirst("case$", "hosts.yml")));
    var written = inventory.isPresent() ? List.of(file) : List.of(file, hosts);
    for (var path : written) {
      if (SourceFiles.exists(environment.resolve(path))) {
        return environment.refuse("`" + path + "` already exists; remove it or choose another name");
      }
    }
    var refusal = "Can't make a test of run " + found.folder().name() + ": ";
    if (found.record().isEmpty()) {
      return environment.refuse(refusal + "its journal is damaged");
    }
    try {
      write(new Recorder(found.record().get(), EvidenceReader.read(found.folder())), environment.resolve(file),
          environment.resolve(hosts));
    } catch (IOException e) {
      return environment.refuse(refusal + FileErrors.reason(e));
    } catch (InvalidCase e) {
      return environment.refuse(refusal + e.getMessage());
    }
    written.forEach(path -> environment.out().println("Wrote " + path));
    environment.out()
        .println("The test passes. Read it before you commit it: only values of type `secret` are masked.");
    return Exit.FINE;
  }

  private void write(Recorder recorder, Path file, Path hosts) throws IOException {
    var directory = Files.createDirectories(file.toAbsolutePath().resolveSibling("")).toRealPath();
    var playbook = ReadyMade.locate(Path.of(recorder.run().opened().facts().getOrDefault("playbook", "")), environment);
    try {
      if (inventory.isEmpty()) {
        Files.writeString(hosts, recorder.inventory(playbook));
      }
      Files.writeString(file, recorder.test(file, directory.relativize(playbook.toAbsolutePath().normalize()),
          directory.relativize(hosts.toAbsolutePath().normalize())));
    } catch (IOException | InvalidCase e) {
      if (inventory.isEmpty()) {
        Files.deleteIfExists(hosts);
      }
      throw e;
    }
  }
}
