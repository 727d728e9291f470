package dev.upg.run.bind;

import dev.upg.language.diagnostic.FindingCode;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Each {@code --accept CODE=REASON} is the parameter {@code accept.CODE} of any playbook, so plans, resumes and rollbacks keep it. */
public final class Acceptances {
  public static final String PREFIX = "accept.";

  private Acceptances() {}

  /** The reason for each code. */
  private static Map<String, String> of(Bound bound) {
    var reasons = new TreeMap<String, String>();
    bound.parameters().forEach((name, reason) -> {
      if (name.startsWith(PREFIX)) {
        reasons.put(name.substring(PREFIX.length()), reason.show());
      }
    });
    return reasons;
  }

  /** The reason that was given for this code, or else for a former name of it. */
  public static Optional<String> reason(Bound bound, String code) {
    var reasons = of(bound);
    return Optional.ofNullable(reasons.get(code))
        .or(() -> reasons.keySet().stream().filter(given -> FindingCode.covers(given, code)).findFirst()
            .map(reasons::get));
  }

  /** A warning for each code that isn't among the {@code used} ones. A rollback gets none: it inherits the codes of its run. */
  public static List<String> unused(Bound bound, Collection<String> used) {
    if (bound.undone().isPresent()) {
      return List.of();
    }
    return of(bound).keySet().stream().filter(code -> used.stream().noneMatch(one -> FindingCode.covers(code, one)))
        .map(code -> "`--accept " + code + "` was not used: no finding that can be accepted had this code").toList();
  }
}
