package dev.upg.lint;

import dev.upg.language.command.CommandTable;
import dev.upg.language.diagnostic.Code;
import dev.upg.language.diagnostic.Severity;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * What is looked for in a file.
 *
 * @param chosen rules for which something else was chosen than their own severity; empty: off
 */
public record Settings(Profile profile, Map<Code, Optional<Severity>> chosen, CommandTable commands) {
  public Settings {
    chosen = Map.copyOf(chosen);
  }

  /** The same without the rules that only warn. */
  public Settings errorsOnly(List<Rule> rules) {
    var errors = new HashMap<>(chosen);
    rules.stream().filter(rule -> severity(rule, rule.severity(), true) != Severity.ERROR)
        .forEach(rule -> errors.put(rule.code(), Optional.empty()));
    return new Settings(profile, errors, commands);
  }

  /** A rule that was chosen by name counts in every profile. */
  boolean has(Rule rule) {
    var choice = chosen.get(rule.code());
    return choice == null ? profile.includes(rule.profile()) : choice.isPresent();
  }

  Severity severity(Rule rule, Severity found, boolean isHarmful) {
    return chosen.getOrDefault(rule.code(), Optional.empty())
        .orElse(profile.severity(found, isHarmful || Profile.HARMFUL.contains(rule.code())));
  }
}
