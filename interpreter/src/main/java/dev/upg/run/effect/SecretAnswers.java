package dev.upg.run.effect;

import dev.upg.language.diagnostic.Code;
import dev.upg.language.diagnostic.Diagnostic;
import dev.upg.language.source.Span;
import dev.upg.language.value.Value;
import dev.upg.run.event.ClusterStatus;
import dev.upg.run.event.ObtainedSecrets;
import dev.upg.run.event.Reporter;
import dev.upg.run.event.RunEvent;
import dev.upg.run.journal.Answer;
import dev.upg.transport.host.OutputListener;
import java.util.Optional;

/**
 * The answers of effects that a playbook has declared secret. They are masked before anything can report them.
 *
 * <p>The journal has them encrypted, or not at all if the run has no key. A probe's secret may expire, so each process sends the probe again.
 */
public final class SecretAnswers {
  private SecretAnswers() {}

  /** Sends a probe. */
  @FunctionalInterface
  public interface Probe<X extends Exception> { Value send() throws X; }

  /** Probes a secret. If that fails, the recorded one is used: its source may be the server that the resume has to start. */
  public static <X extends Exception> Value renew(Effect<X> effect, Optional<Answer> recorded, Reporter reporter,
      Span at,
      Probe<X> probe) throws X {
    try {
      return probe.send();
    } catch (Exception e) {
      if (recorded.isEmpty() || !effect.failure().isInstance(e)) {
        throw e;
      }
      var earlier = recorded.flatMap(SecretAnswers::value);
      reporter.report(now -> new RunEvent.Drifted(now,
          "Can't obtain the secret at " + at.file().name() + ":" + at.line() + " again: " + e.getMessage()
              + (earlier.isPresent() ? ". Using the earlier one" : ". The journal doesn't have the earlier one")));
      return earlier.orElseThrow(() -> effect.failure().cast(e));
    }
  }

  /** Whitespace around the secret is not a part of it. */
  static Answer of(String output, String node, Dispatch dispatch) {
    var text = output.strip();
    if (!ObtainedSecrets.canMask(text)) {
      dispatch.attempt().ifPresent(attempt -> attempt.failed("it returned no secret"));
      throw Failure.of(Code.BAD_VALUE, "Expected a secret from `" + node + "`", dispatch.at(),
          text.isEmpty() ? "it returned nothing" : "it returned fewer than four characters, which can't be masked");
    }
    var secret = dispatch.run().reporter().obtained().add(text);
    dispatch.output(node, OutputListener.Stream.STDOUT, secret.show());
    return new Answer.OfValue(secret);
  }

  /** Empty if the journal doesn't have the secret. */
  static Optional<Value> value(Answer answer) {
    return answer instanceof Answer.OfValue(Value.Secret secret) ? Optional.of(secret) : Optional.empty();
  }

  static Value unknown(String change) {
    return new Value.Secret("(known after " + change + ")");
  }

  /** For a completed change whose secret a resume doesn't have. */
  static Failure lost(Answer recorded, String node, Span at) {
    var why = switch (recorded) {
      case Answer.Masked masked when masked.encrypted().isPresent() -> "it was encrypted with other secret parameters";
      case Answer.Masked unencrypted -> "it wasn't saved, because the run had no secret parameter to encrypt it with";
      default -> "the change was skipped, or wasn't declared secret when it ran";
    };
    return Failure.of(Diagnostic
        .failed(Code.UNSETTLED, "The secret that a change on `" + node + "` returned is not available", at, why)
        .help(
            "If the change is safe to repeat, run `upg resume --rerun`: the rest of the run gets a new secret. Otherwise, run `upg abort`."))
        .decided().resumable(ClusterStatus.Option.RERUN_FOR_SECRET);
  }
}
