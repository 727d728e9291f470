package dev.upg.tests.resume;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/**
 * What the operator types, with the files that it reads.
 *
 * @param playbook its text
 * @param inventory the nodes, in order
 * @param parameters those of {@code --set}
 * @param edited the value of {@code --edited}
 * @param reruns whether it has {@code --rerun}
 */
record CommandLine(Verb verb, String playbook, List<String> inventory, Map<String, String> parameters,
    List<String> limit, boolean acceptsChanges, List<String> givenUp, Optional<String> edited, boolean reruns) {
  enum Verb { RUN, RESUME, ABORT, ROLLBACK }

  @Override
  public String toString() {
    return "upg " + verb.name().toLowerCase(Locale.ROOT) + (acceptsChanges ? " --accept-changes" : "")
        + (parameters.containsKey("flag") ? " --set flag=" + parameters.get("flag") : "")
        + (givenUp.isEmpty() ? "" : " --give-up " + String.join(",", givenUp))
        + (reruns ? " --rerun" : "") + edited.map(choice -> " --edited " + choice).orElse("");
  }
}
