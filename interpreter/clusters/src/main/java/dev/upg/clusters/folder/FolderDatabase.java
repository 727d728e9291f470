package dev.upg.clusters.folder;

import dev.upg.practice.PracticeDatabase;
import dev.upg.practice.PracticeFault;
import dev.upg.practice.PracticeFolders;
import dev.upg.practice.PracticeOptions;
import dev.upg.practice.PracticePlan;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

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
    var releases = Stream.of(options.shape().from().or(file::from), options.shape().to().or(file::to))
        .flatMap(Optional::stream).map(this::release).toList();
    var chosen = options.faults().stream().map(this::fault).toList();
    return () -> new ScriptedCluster(this, releases, chosen, options);
  }

  @Override
  public boolean isModel() {
    return file.rehearsal().model();
  }

  boolean has(String script) {
    return Files.isRegularFile(path.resolve(script));
  }

  private Release release(String name) {
    if (file.software().isEmpty()) {
      throw new IllegalArgumentException("Can't use `" + name + "`: cluster.yml has no `software`");
    }
    if (file.software().containsKey(name)) {
      return file.software().get(name);
    }
    var archive = new Release.Archive(context.directory().resolve(name).toAbsolutePath());
    if (!Files.isRegularFile(archive.file())) {
      throw new IllegalArgumentException("`" + name + "` is neither a file nor a version of this practice cluster: "
          + String.join(", ", file.software().keySet()));
    }
    if (!Release.VERSION.matcher(archive.name()).find()) {
      throw new IllegalArgumentException(
          "Expected a version in the file name, as in `db-1.2.3.tgz`, found `" + name + "`");
    }
    return archive;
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
