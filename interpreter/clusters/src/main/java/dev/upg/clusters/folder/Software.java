package dev.upg.clusters.folder;

import dev.upg.practice.PracticeException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Lays out the old and the new version in the workspace, as the vendor's archives have them. */
record Software(Workspace workspace, FolderDatabase folder) {
  /**
   * @param releases the old and the new one, or none
   * @return the values of {@link Variables#OF_SOFTWARE} and {@link Variables#OF_TOOLS}
   */
  Map<String, String> prepare(List<Release> releases, Optional<Release.Archive> tools) throws IOException {
    var registries = EnumSet.noneOf(Registry.class);
    for (var release : Stream.concat(releases.stream(), folder.file().downloads().values().stream()).toList()) {
      if (release instanceof Release.Packages packages && !downloads().has(packages)) {
        registries.addAll(packages.packages().keySet());
      }
    }
    new Prerequisites(workspace, folder.file()).check(registries);
    for (var other : folder.file().downloads().values()) {
      Files.createSymbolicLink(workspace.directory("shared").resolve(other.name()),
          downloads().fetch(other, other.name(), ""));
    }
    var variables = new HashMap<String, String>();
    if (!releases.isEmpty()) {
      variables.putAll(layOut(releases));
    }
    if (tools.isPresent()) {
      variables.put(Variables.OF_TOOLS, layOut(tools.get(), "tools").toString());
    }
    return variables;
  }

  private Map<String, String> layOut(List<Release> releases) throws IOException {
    var from = layOut(releases.getFirst(), "from");
    var to = layOut(releases.getLast(), "to");
    return Map.of("FROM", releases.getFirst().version(), "TO", releases.getLast().version(), "FROM_DIR",
        from.toString(),
        "TO_DIR", to.toString(), "TO_ARCHIVE",
        folder.file().mentions("TO_ARCHIVE") ? pack(releases.getLast(), to).toString() : "");
  }

  private Downloads downloads() {
    return new Downloads(workspace, folder.context());
  }

  private Path layOut(Release release, String role) throws IOException {
    var name = (folder.name() + "-" + release.version()).toLowerCase(Locale.ROOT).replaceAll("[^\\w.]+", "-");
    var directory = workspace.directory("software/" + role + "/" + name);
    return switch (release) {
      case Release.Archive archive -> unpack(archive.file(), directory);
      case Release.Packages packages -> assemble(packages, directory);
    };
  }

  private Path assemble(Release.Packages release, Path directory) throws IOException {
    var download = downloads().fetch(release, folder.name() + " " + release.name(), Release.ARCHIVE_HELP);
    if (!folder.has("assemble")) {
      return download;
    }
    workspace.run(List.of(workspace.script("assemble").toString()), directory,
        Map.of("DOWNLOAD", download.toString(), "VERSION", release.version(), "RELEASE", release.name()),
        folder.file().timeout())
        .require("`assemble` for " + release.name(), "The downloaded files are in " + download + ".");
    return directory;
  }

  private Path unpack(Path archive, Path directory) throws IOException {
    for (var bits : List.of("256", "512")) {
      var sum = Path.of(archive + ".sha" + bits);
      // Some Apache projects publish the format of `gpg --print-md`: upper case, in groups.
      if (Files.exists(sum) && !Workspace.text(sum).replaceAll("\\s", "").toLowerCase(Locale.ROOT)
          .contains(Downloads.checksum(archive, "SHA-" + bits))) {
        throw new PracticeException("`" + archive + "` doesn't match the checksum in " + sum.getFileName(),
            "Download it again.");
      }
    }
    var file = archive.toString();
    workspace
        .run(file.endsWith(".zip") ? List.of("unzip", "-q", file) : List.of("tar", "-xof", file), directory, Map.of(),
            folder.file().timeout())
        .require("Unpacking `" + archive + "`", "Expected a complete tar or zip archive.");
    try (var listing = Files.list(directory)) {
      var entries = listing.toList();
      return entries.size() == 1 && Files.isDirectory(entries.getFirst()) ? entries.getFirst() : directory;
    }
  }

  private Path pack(Release release, Path directory) throws IOException {
    if (release instanceof Release.Archive archive) {
      return archive.file();
    }
    var tar = workspace.directory("software").resolve(directory.getFileName() + ".tar");
    workspace
        .run(
            List.of("sh", "-c", "tar -cf \"$1\" -- \"$2\" && gzip -1 \"$1\"", "sh", tar.toString(),
                directory.getFileName().toString()),
            directory.getParent(), Map.of(), folder.file().timeout())
        .require("Packing " + release.name(), "Check the free space in " + workspace.path().getParent() + ".");
    return Path.of(tar + ".gz");
  }
}
