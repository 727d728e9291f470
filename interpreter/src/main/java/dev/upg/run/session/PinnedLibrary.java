package dev.upg.run.session;

import dev.upg.language.library.Library;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.ZipInputStream;

/**
 * The library that a stored run or plan was made with. A journal identifies a command by its position, inside library functions too, so a run can only
 * continue exactly with the same library, whichever version of upg resumes it.
 */
public final class PinnedLibrary {
  /**
   * For plans, and for runs of 0.1.0, which didn't store their library. Each is {@code git archive --format=zip COMMIT:stdlib/src/main/resources/upg}, of
   * 466438cd, 8faaebac, cd53bd3c, c755b9d1 and 2e842e25.
   */
  static final List<String> RELEASES = List.of("0.4.0", "0.3.0", "0.2.0", "0.1.0-c755b9d1", "0.1.0");
  /** Each is {@code git archive --format=zip COMMIT:playbooks '*.upg'}. Before 0.2.0, no playbook was run by name. */
  private static final List<String> PLAYBOOKS = List.of("0.4.0-playbooks", "0.3.0-playbooks", "0.2.0-playbooks");

  private PinnedLibrary() {}

  /** Empty when it uses no library module, or when one of its files can't be found. */
  public static Optional<Library> of(Continuation run) {
    return of(run.identity(), run.sources().texts());
  }

  /** A plan is passed around, so no code is ever taken from it. */
  public static Optional<Library> of(PlanFile plan) {
    return of(plan.identity(), Map.of());
  }

  /** The text that a ready-made playbook, such as {@code etcd/upgrade}, had in the release that made the plan. */
  public static Optional<String> playbook(PlanFile plan, String name) {
    return PLAYBOOKS.stream().flatMap(archive -> Stream.ofNullable(read(archive, "").get(name + ".upg")))
        .filter(text -> RunIdentity.digest(text).equals(plan.identity().get(RunIdentity.FILE + name))).findFirst();
  }

  /** By file name, the released playbooks that a plan's ready-made playbook imports. */
  public static Map<String, String> importedPlaybooks(PlanFile plan) {
    var texts = new HashMap<String, String>();
    for (var archive : PLAYBOOKS) {
      read(archive, "").forEach((file, text) -> {
        if (RunIdentity.digest(text).equals(plan.identity().get(RunIdentity.FILE + file))) {
          texts.put(file, text);
        }
      });
    }
    return texts;
  }

  private static Optional<Library> of(Map<String, String> identity, Map<String, String> stored) {
    var names = identity.keySet().stream().filter(key -> key.startsWith(RunIdentity.FILE + Library.PREFIX))
        .map(key -> key.substring(RunIdentity.FILE.length())).collect(Collectors.toSet());
    if (names.isEmpty()) {
      return Optional.empty();
    }
    var candidates = stored.keySet().containsAll(names)
        ? Stream.of(stored)
        : RELEASES.stream().map(PinnedLibrary::released);
    return candidates
        .filter(texts -> names.stream().allMatch(name -> texts.containsKey(name)
            && RunIdentity.digest(texts.get(name)).equals(identity.get(RunIdentity.FILE + name))))
        .findFirst().map(texts -> Library.of(names.stream().collect(Collectors.toMap(name -> name, texts::get))));
  }

  static Map<String, String> released(String release) {
    return read(release, Library.PREFIX);
  }

  private static Map<String, String> read(String name, String prefix) {
    try (var archive = new ZipInputStream(PinnedLibrary.class.getResourceAsStream("/library/" + name + ".zip"))) {
      var texts = new HashMap<String, String>();
      for (var entry = archive.getNextEntry(); entry != null; entry = archive.getNextEntry()) {
        texts.put(prefix + entry.getName(), new String(archive.readAllBytes(), StandardCharsets.UTF_8));
      }
      return texts;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
