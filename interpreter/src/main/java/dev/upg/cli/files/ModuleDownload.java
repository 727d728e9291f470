package dev.upg.cli.files;

import dev.upg.cli.terminal.Refusal;
import dev.upg.language.compile.ModuleLock;
import dev.upg.language.compile.ModuleLock.Pin;
import dev.upg.language.compile.ProjectFile.Repository;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/** Downloads the {@code .upg} files of repositories. There is no checkout, so no filter or line-ending setting changes them. */
public final class ModuleDownload implements AutoCloseable {
  /** A regular file in the output of {@code git ls-tree}. Its name is ASCII, to be the same in every locale, and no part of it is hidden or {@code ..}. */
  private static final Pattern FILE = Pattern.compile("100\\d+ blob (\\w+)\t(?![./]|.*/\\.)(\\p{Print}+\\.upg)");

  private final Git git;
  private final Path cache;
  private final Path scratch;
  private final PrintWriter warnings;
  /** The algorithm of the repository that is being fetched. */
  private String hash = "sha1";

  public ModuleDownload(Path project, PrintWriter warnings) throws IOException {
    this.git = new Git(project, "`upg fetch`", "Install git, or copy `" + ModuleLock.CACHE + "` from another machine.");
    this.cache = Files.createDirectories(project.resolve(ModuleLock.CACHE));
    this.scratch = Files.createTempDirectory(cache, ".fetch-");
    this.warnings = warnings;
  }

  /** Gets the pinned commit, or else the tag's. */
  public Pin fetch(String name, Repository from, Optional<Pin> pinned) throws IOException, Refusal {
    var tag = downloadTag(name, from, "sha1");
    // A repository can only fetch from one with the same hash algorithm.
    if (tag.code() != 0 && run(name, "ls-remote", "--", from.url()).text().matches("(?s)\\p{XDigit}{64}\t.*")) {
      tag = downloadTag(name, from, "sha256");
    }
    var tagged = tag.code() == 0 ? require(name, "rev-parse", "--verify", "FETCH_HEAD^{commit}").text().strip() : "";
    var commit = pinned.map(Pin::commit).orElse(tagged);
    var moved = "tag " + from.tag() + " of `" + name + "` "
        + (tagged.isEmpty() ? "can't be fetched" : "has moved to " + tagged);
    var accept = tagged.isEmpty()
        ? ""
        : "\nupg: Review the change, then accept it with `upg fetch --update " + name + "`.";
    if (commit.isEmpty() || (!commit.equals(tagged) && download(name, from, commit).code() != 0)) {
      throw new Refusal("The " + moved + (tagged.isEmpty()
          ? " from " + from.url() + ":\n" + tag.err().strip().indent(2)
              + "upg: Check the URL and the tag in .upg.yml, and your access."
          : ", and the pinned commit can't be fetched." + accept));
    }
    if (!commit.equals(tagged)) {
      warnings.println("upg: warning: " + moved + ". Using the pinned commit." + accept);
    }
    var pin = new Pin(from, commit, ModuleLock.checksum(extract(name, commit)));
    if (!pinned.orElse(pin).equals(pin)) {
      throw new Refusal("The pinned commit of `" + name
          + "` doesn't have the checksum in `.upg.lock`.\nupg: Restore that file, or run `upg fetch --update " + name
          + "`.");
    }
    return pin;
  }

  private Git.Answer downloadTag(String name, Repository from, String algorithm) throws IOException, Refusal {
    hash = algorithm;
    require(name, "init", "--quiet", "--bare", "--template=");
    return download(name, from, "refs/tags/" + from.tag());
  }

  private Git.Answer run(String name, String... arguments) throws IOException, Refusal {
    return git.runIn(scratch.resolve(name + "." + hash), hash, arguments);
  }

  private Git.Answer download(String name, Repository from, String revision) throws IOException, Refusal {
    return run(name, "-c", "maintenance.auto=false", "fetch", "--quiet", "--depth=1",
        "--no-tags", "--", from.url(), revision);
  }

  private Path extract(String name, String commit) throws IOException, Refusal {
    var files = Files.createDirectory(scratch.resolve(name));
    for (var line : require(name, "ls-tree", "-r", "-z", "--full-tree", commit).text().split("\0", -1)) {
      var entry = FILE.matcher(line);
      if (entry.matches()) {
        var file = files.resolve(entry.group(2));
        Files.createDirectories(Objects.requireNonNull(file.getParent()));
        Files.write(file, require(name, "cat-file", "blob", entry.group(1)).out());
      }
    }
    return files;
  }

  private Git.Answer require(String name, String... arguments) throws IOException, Refusal {
    var answer = run(name, arguments);
    if (answer.code() != 0) {
      throw new Refusal("Can't fetch `" + name + "`: `git " + arguments[0] + "` failed: " + answer.err().strip());
    }
    return answer;
  }

  /** Replaces the project's files of these fetched repositories. */
  public void install(Set<String> names) throws IOException {
    for (var name : names) {
      if (SourceFiles.exists(cache.resolve(name))) {
        Files.move(cache.resolve(name), scratch.resolve(name + ".old"));
      }
      Files.move(scratch.resolve(name), cache.resolve(name));
    }
  }

  @Override
  public void close() throws IOException {
    try (var files = Files.walk(scratch)) {
      for (var file : files.toList().reversed()) {
        Files.delete(file);
      }
    }
  }
}
