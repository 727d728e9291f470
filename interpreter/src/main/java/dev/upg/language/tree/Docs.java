package dev.upg.language.tree;

import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** What a {@code ##} comment says about being listed, and about rolling back. */
public final class Docs {
  public static final String INTERNAL = "@internal";
  private static final Pattern ROLLBACK = Pattern
      .compile("(?mU)^@rollback\\h+(\\S.*?)(?:\\h+for\\h+(\\w+(?:\\h*,\\h*\\w+)*))?\\h*$");

  private Docs() {}

  public static boolean isInternal(String doc) {
    return doc.lines().anyMatch(INTERNAL::equals);
  }

  /** The playbook that the {@code @rollback} in a playbook's comment names. */
  public static Optional<String> rollback(String doc) {
    return ROLLBACK.matcher(doc).results().findFirst().map(mark -> mark.group(1));
  }

  /** The parameters after that mark's {@code for}. If there are any, only a run that sets one of them has a rollback. */
  public static List<String> rollbackParameters(String doc) {
    return ROLLBACK.matcher(doc).results().findFirst().map(mark -> mark.group(2))
        .map(names -> List.of(names.split("\\h*,\\h*", -1))).orElse(List.of());
  }

  /** Whether listings, completion and "did you mean" offer what has this comment. */
  public static boolean isListed(String doc) {
    return !isInternal(doc) && doc.lines().noneMatch(line -> line.startsWith("@deprecated "));
  }
}
