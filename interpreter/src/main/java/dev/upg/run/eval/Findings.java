package dev.upg.run.eval;

import dev.upg.run.bind.Acceptances;
import dev.upg.run.event.RunEvent;
import dev.upg.run.history.Caveats;
import dev.upg.run.journal.Moment;
import java.util.Optional;
import java.util.function.UnaryOperator;

/** The findings that the operator accepts with {@code --accept}. */
final class Findings {
  private Findings() {}

  /** The reason that was given for this code. It lasts for the whole run. */
  static Optional<String> acceptance(String code, Frame frame) {
    return Acceptances.reason(frame.program().bound(), code).or(() -> frame.ledger().notes().offers().reason(code))
        .or(() -> frame.ledger().state().accepted().stream().filter(earlier -> earlier.code().equals(code))
            .map(RunEvent.Accepted::reason).findFirst());
  }

  /** Records an accepted finding, once. */
  static void accept(String code, Optional<String> node, String text, String reason, Frame frame) {
    UnaryOperator<String> line = any -> frame.reporter().hideSecrets(any).replaceAll("\\s+", " ");
    var finding = new Moment.Accepted(frame.clock().now(), line.apply(code), node, line.apply(text),
        line.apply(reason));
    if (frame.ledger().notes().once(finding, frame.ledger())) {
      frame.reporter().report(now -> Caveats.accepted(finding));
    }
  }
}
