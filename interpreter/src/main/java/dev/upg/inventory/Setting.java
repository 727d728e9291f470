package dev.upg.inventory;

import dev.upg.language.diagnostic.Diagnostic;
import dev.upg.language.source.Span;
import java.util.Map;
import java.util.Optional;

/**
 * A variable as written in one place, before precedence.
 *
 * @param value as in {@link Variable#spelled()}, with its {@link Template}s
 * @param problem why the value can't be used here (an unknown tag); told only where the value is wanted
 */
record Setting(String name, Optional<Object> value, Span origin, Optional<Diagnostic> problem) {
  /** A value of a text form that knows no tags: Jinja and vaults show in the text itself. */
  static Setting of(String name, Optional<Object> value, Span origin) {
    return new Setting(name,
        value.map(all -> Values.mapLeaves(all, leaf -> leaf instanceof String text ? Template.orText(text) : leaf)),
        origin,
        Unusable.in(name, value, origin));
  }

  /** This one over a weaker one, for {@code hash_behaviour = merge}. */
  Setting over(Setting weaker) {
    return new Setting(name, value.map(own -> Values.merged(weaker.value.orElse(null), own)), origin,
        problem.or(() -> weaker.problem.filter(any -> value.orElse(null) instanceof Map)));
  }

  /** The value, or else why it can't be used. */
  Optional<Object> usable() {
    return problem.<Object>map(found -> new Unevaluated(
        found.title() + found.notes().stream().findFirst().map(note -> ". " + note.text()).orElse(""),
        Optional.empty())).or(() -> value);
  }
}
