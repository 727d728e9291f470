package dev.upg.run.session;

import dev.upg.language.library.Library;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.zip.ZipInputStream;

/**
 * The library that a stored run or plan was made with. A journal identifies a command by its position, inside library functions too, so a run can only
 * continue exactly with the same library, whichever version of upg resumes it.
 */
public final class PinnedLibrary {
  /** Runs of 0.1.0 didn't store their library. This is {@code git archive --format=zip 2e842e25:stdlib/src/main/resources/upg}. */
  private static final String RELEASED = "/library/0.1.0.zip";

  private PinnedLibrary() {}

  /** Empty when it uses no library module, or when one of its files can't be found. */
  public static Optional<Library> of(Continuation run) {
    return of(run.identity(), run.sources().texts());
  }

  /** A plan is passed around, so no code is ever taken from it. */
  public static Optional<Library> of(PlanFile plan) {
    return of(plan.identity(), Map.of());
  }

  private static Optional<Library> of(Map<String, String> identity, Map<String, String> stored) {
    var names = identity.keySet().stream().filter(key -> key.startsWith(RunIdentity.FILE + Library.PREFIX))
        .map(key -> key.substring(RunIdentity.FILE.length())).collect(Collectors.toSet());
    var texts = new HashMap<>(stored.keySet().containsAll(names) ? stored : released());
    texts.entrySet().removeIf(file -> !names.contains(file.getKey())
        || !RunIdentity.digest(file.getValue()).equals(identity.get(RunIdentity.FILE + file.getKey())));
    return names.isEmpty() || texts.size() < names.size() ? Optional.empty() : Optional.of(Library.of(texts));
  }

  static Map<String, String> released() {
    try (var archive = new ZipInputStream(PinnedLibrary.class.getResourceAsStream(RELEASED))) {
      var texts = new HashMap<String, String>();
      for (var entry = archive.getNextEntry(); entry != null; entry = archive.getNextEntry()) {
        texts.put(Library.PREFIX + entry.getName(), new String(archive.readAllBytes(), StandardCharsets.UTF_8));
      }
      return texts;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
