package dev.upg.run.execute;

import dev.upg.language.diagnostic.Label;
import dev.upg.language.source.Span;
import dev.upg.language.value.Value;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/** Tries a statement again by itself, so many times on each node; then the person decides, or the run stops. */
public final class Retrying implements FailurePolicy {
  private final int most;
  private final Optional<FailurePolicy> person;
  private final Map<Where, Integer> tried = new HashMap<>();

  private record Where(Optional<Span> failed, Optional<String> node) {}

  /** @param person empty when nobody can be asked */
  public Retrying(int most, Optional<FailurePolicy> person) {
    this.most = most;
    this.person = person;
  }

  @Override
  public boolean retries() {
    return true;
  }

  @Override
  public Optional<Decision> beforehand(Matter matter) {
    int count = tried.merge(new Where(matter.failure().at().map(Label::span), matter.node().map(Value.NodeRef::name)),
        1, Integer::sum);
    if (count > most) {
      return person.isPresent() ? Optional.empty() : Optional.of(Decision.STOP);
    }
    return Optional.of(new Decision(Choice.RETRY, count + " of " + most + " by --on-failure"));
  }

  @Override
  public Decision decide(Matter matter) throws InterruptedException {
    return person.orElseThrow().decide(matter);
  }
}
