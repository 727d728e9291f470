package dev.upg.language.tree;

import java.util.Optional;

/** What a {@code ##} comment says about being listed, and about rolling back. */
public final class Docs {
  public static final String INTERNAL = "@internal";

  private Docs() {}

  public static boolean isInternal(String doc) {
    return doc.lines().anyMatch(INTERNAL::equals);
  }

  /** The playbook that the {@code @rollback} in a playbook's comment names. */
  public static Optional<String> rollback(String doc) {
    return doc.lines().filter(line -> line.matches("@rollback\\s+\\S.*")).findFirst()
        .map(line -> line.substring("@rollback".length()).strip());
  }

  /** Whether listings, completion and "did you mean" offer what has this comment. */
  public static boolean isListed(String doc) {
    return !isInternal(doc) && doc.lines().noneMatch(line -> line.startsWith("@deprecated "));
  }
}
