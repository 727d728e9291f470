package dev.upg.run.revision;

import java.util.List;

/**
 * A statement has run, and an edit left more or fewer of its kind at its place. Only the operator knows which is its new form, if any.
 *
 * @param isPending whether the run passes the statement again, and so might repeat it. Finished items don't
 */
public record Ambiguity(Matching matching, Part part, boolean isPending) {
  public String before() {
    return ChangeList.shown(part.node());
  }

  /** Those that weren't chosen for another statement. */
  public List<String> candidates() {
    return matching.candidates(part).stream().map(candidate -> ChangeList.shown(candidate.node())).toList();
  }

  /** Pairs the statement with the one at this index of {@link #candidates}. */
  public void choose(int candidate) {
    matching.edited(part, matching.candidates(part).get(candidate));
  }
}
