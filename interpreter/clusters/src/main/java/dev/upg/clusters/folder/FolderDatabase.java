package dev.upg.clusters.folder;

import dev.upg.practice.PracticeDatabase;
import dev.upg.practice.PracticeFault;
import dev.upg.practice.PracticeFolders;
import dev.upg.practice.PracticeOptions;
import dev.upg.practice.PracticePlan;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** A practice directory; checks the command line's versions and faults against it. */
record FolderDatabase(Path path, ClusterFile file, List<PracticeFault> faults, PracticeFolders.Context context)
    implements
      PracticeDatabase {
  record Fault(String script, String host) {}

  @Override
  public String name() {
    return file.name();
  }

  @Override
  public PracticePlan plan(PracticeOptions options) {
    var choice = new ReleaseChoice(file, context.directory(), options.shape());
    var releases = choice.releases();
    var tools = choice.tools();
    var chosen = options.faults().stream().map(this::fault).toList();
    return () -> new ScriptedCluster(this, releases, tools, chosen, options);
  }

  @Override
  public boolean isModel() {
    return file.rehearsal().model();
  }

  boolean has(String script) {
    return Files.isRegularFile(path.resolve(script));
  }

  private Fault fault(String text) {
    var words = text.split("=", 2);
    var hosts = file.hosts();
    var host = words.length == 2 ? words[1] : hosts.get(Math.min(1, hosts.size() - 1));
    if (!hosts.contains(host)) {
      throw new IllegalArgumentException("Unknown host `" + host + "`; expected one of " + String.join(", ", hosts));
    }
    return new Fault("faults/" + words[0], host);
  }
}
