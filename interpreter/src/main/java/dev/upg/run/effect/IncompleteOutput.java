package dev.upg.run.effect;

import dev.upg.language.diagnostic.Code;
import dev.upg.language.diagnostic.Diagnostic;
import dev.upg.language.source.Span;
import dev.upg.language.value.Value;
import dev.upg.run.journal.Answer;
import dev.upg.run.journal.Answer.OnlyCode.Why;
import dev.upg.run.state.Results;
import dev.upg.transport.host.CommandResult;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Output of a command of which some is missing: whoever reads it is told so, and never takes the rest for all of it. */
public final class IncompleteOutput {
  /** The output of a change is a file there before it is sent. */
  private static final String FULL = "the disk holding the login user's home directory may be full";

  /** Not fields of the language: a result without its output has the name of its node there, and the reason. */
  private static final String NODE = "(truncated)";
  private static final String WHY = "(why)";

  private IncompleteOutput() {}

  static Map<String, Value> fields(Answer.OnlyCode result, String node) {
    return new TreeMap<>(
        Map.of("code", new Value.Int(result.code()), NODE, Value.text(node), WHY, Value.text(result.why().name())));
  }

  /** @throws Failure if these are the fields of a command's result without its output, and the name isn't that of its code */
  public static void require(Map<String, Value> result, String name, Span at) {
    if (!(result.get(NODE) instanceof Value.Str(var node)) || name.equals("code")) {
      return;
    }
    throw Failure.of(switch (result.get(WHY) instanceof Value.Str(var why) ? Why.valueOf(why) : Why.TOO_LARGE) {
      case TOO_LARGE -> Diagnostic.failed(Code.BAD_VALUE, "The output is too large to use", at,
          "the limit is " + CommandResult.KEPT_CHARACTERS / (1024 * 1024) + " million characters").help(
              "Reduce the output with `grep`, `tail` or `wc -l` on `" + node + "`.");
      case INCOMPLETE ->
        Diagnostic.failed(Code.BAD_VALUE, "Some of the output from `" + node + "` is missing", at, FULL)
            .help("Free some space on the node (`df -h ~`), then run `upg resume`.");
      case NOT_READ -> Diagnostic.failed(Code.BAD_VALUE, "The output from `" + node + "` was not recorded", at,
          "it was large, and the playbook didn't read it when the command ran")
          .help("Undo the edit that reads it, then run `upg resume --accept-changes`. Otherwise, run `upg abort`.");
    });
  }

  /** What the log says where the output ends; empty when all of it is there, or the log has more than the result. */
  static Optional<String> inLog(CommandResult result) {
    return Results.usable(Results.answer(result)) instanceof Answer.OnlyCode rest && rest.why() == Why.INCOMPLETE
        ? Optional.of("upg: some of the output is missing: " + FULL)
        : Optional.empty();
  }

  /** A recorded result is used that the journal has only in masked form. */
  public static Failure masked(Span at) {
    return Failure.of(Diagnostic
        .failed(Code.UNSETTLED, "A recorded value contains a secret and can't be decrypted", at,
            "it was recorded with other secrets, or was not saved")
        .help("Pass the secrets that the run started with. Otherwise, run `upg abort`."));
  }
}
