package dev.upg.clusters.folder;

import dev.upg.practice.PracticeException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Reports everything that this machine lacks at once, before anything is downloaded or started. */
record Prerequisites(Workspace workspace, ClusterFile file) {
  /** @param registries those that something has to be downloaded from */
  void check(Set<Registry> registries) throws IOException {
    var packages = new ArrayList<String>();
    for (var need : file.needs().entrySet()) {
      if (!succeeds(need.getValue())) {
        packages.add(need.getKey());
      }
    }
    var clients = new ArrayList<String>();
    var help = new ArrayList<String>();
    for (var registry : registries) {
      if (!succeeds("command -v " + registry.client)) {
        if (registry == Registry.MAVEN) {
          packages.add("maven");
        } else {
          clients.add(registry.client);
          help.add(registry == Registry.CONDA
              ? "Install micromamba: `conda install -c conda-forge micromamba`, `brew install micromamba`, or put the binary from the Mamba project on PATH."
              : "This cluster uses Debian's packages: run it on Debian.");
        }
      }
    }
    if (!clients.isEmpty() && !file.software().isEmpty()) {
      help.add(Release.ARCHIVE_HELP);
    }
    if (!packages.isEmpty()) {
      help.addFirst("Run `sudo apt-get install " + String.join(" ", packages) + "`, or your system's equivalent.");
    }
    packages.addAll(clients);
    if (!packages.isEmpty()) {
      throw new PracticeException(
          "The practice cluster needs software that is not installed: " + String.join(", ", packages),
          String.join("\n", help));
    }
  }

  private boolean succeeds(String command) throws IOException {
    return workspace.run(List.of("/bin/sh", "-c", command), workspace.path(), Map.of(), file.timeout()).succeeded();
  }
}
