package dev.upg.clusters.folder;

import dev.upg.language.diagnostic.Cells;
import dev.upg.language.diagnostic.Diagnostics;
import dev.upg.language.parse.SourceReader;
import dev.upg.practice.PracticeDatabase;
import dev.upg.practice.PracticeException;
import dev.upg.practice.PracticeFault;
import dev.upg.practice.PracticeFolders;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Reads and checks a practice directory. */
public final class FolderReader implements PracticeFolders {
  @Override
  public PracticeDatabase read(Path given, Context context) throws IOException {
    boolean isShape = PracticeFolders.isShape(context.directory().resolve(given));
    var description = isShape ? given : given.resolve(FILE);
    var folder = isShape ? given.resolveSibling("") : given;
    var path = context.directory().resolve(folder).toAbsolutePath();
    if (!Files.isRegularFile(context.directory().resolve(description))) {
      throw new PracticeException("`" + folder + "` is not a practice directory: " + FILE + " not found",
          "Pass the directory that contains " + FILE + ". See playbooks/docs/practice-clusters.md.");
    }
    var diagnostics = new Diagnostics();
    ClusterFile file;
    try (var in = Files.newInputStream(context.directory().resolve(description))) {
      file = ClusterFile.of(Setting.parse(SourceReader.read(in, description, diagnostics)
          .orElseThrow(() -> new PracticeException(diagnostics.sorted().getFirst()))));
    }
    var required = new ArrayList<>(List.of("install", "start", "check"));
    if (Files.exists(path.resolve("write")) || Files.exists(path.resolve("read"))) {
      required.addAll(List.of("write", "read"));
    }
    for (var script : required) {
      if (!Files.isRegularFile(path.resolve(script))) {
        throw new PracticeException("The script `" + folder.resolve(script) + "` is missing",
            "`install`, `start` and `check` are required; `write` and `read` go together. See playbooks/docs/practice-clusters.md.");
      }
    }
    return new FolderDatabase(path, file, faults(path.resolve("faults")), context);
  }

  private static List<PracticeFault> faults(Path directory) throws IOException {
    var faults = new ArrayList<PracticeFault>();
    if (Files.isDirectory(directory)) {
      try (var scripts = Files.list(directory)) {
        for (var script : scripts.filter(Files::isRegularFile).sorted().toList()) {
          var comment = Workspace.text(script).lines()
              .filter(line -> line.startsWith("# ")).map(line -> Cells.visible(line.substring(2))).findFirst();
          faults.add(new PracticeFault(script.getFileName().toString(), "HOST", comment.orElse("")));
        }
      }
    }
    return faults;
  }
}
