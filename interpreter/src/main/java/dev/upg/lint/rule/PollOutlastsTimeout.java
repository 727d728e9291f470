package dev.upg.lint.rule;

import dev.upg.language.diagnostic.Code;
import dev.upg.language.diagnostic.Severity;
import dev.upg.language.tree.Expression;
import dev.upg.language.tree.Node;
import dev.upg.language.tree.WaitUntil;
import dev.upg.lint.Constants;
import dev.upg.lint.Listeners;
import dev.upg.lint.Place;
import dev.upg.lint.Profile;
import dev.upg.lint.Rule;

import java.time.Duration;
import java.util.Optional;

/** What the checker tells of literals, for values that have a name or a default. */
final class PollOutlastsTimeout extends Rule {
  private static final Duration USUAL = Duration.ofSeconds(1);

  PollOutlastsTimeout() {
    super(Code.POLL_OUTLASTS_TIMEOUT, Profile.ESSENTIAL, Severity.ERROR);
  }

  @Override
  public void listen(Listeners on) {
    on.each(WaitUntil.class, this::await);
  }

  private void await(WaitUntil wait, Place at) {
    var constants = new Constants(at, at.lets());
    var limit = wait.timeout().flatMap(constants::duration);
    var every = wait.every().map(constants::duration).orElse(Optional.of(USUAL));
    boolean written = wait.every().filter(Expression.DurationLiteral.class::isInstance).isPresent()
        && wait.timeout().filter(Expression.DurationLiteral.class::isInstance).isPresent();
    if (written || limit.isEmpty() || every.isEmpty()) {
      return;
    }
    long times = wait.times().flatMap(constants::number).orElse(1L);
    var needed = every.get().multipliedBy(Math.max(1, times - 1));
    if (needed.compareTo(limit.get()) >= 0) {
      var span = wait.every().map(Node::span).orElse(wait.timeout().orElseThrow().span());
      at.report(finding("This wait times out before it can check often enough", span,
          wait.every().isEmpty() ? "without `every`, it checks every 1s" : "too long for the timeout")
          .related(wait.timeout().orElseThrow().span(), "the timeout")
          .help("Raise `timeout`, or lower `every`."));
    }
  }
}
