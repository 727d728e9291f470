package dev.upg.run.effect;

import dev.upg.language.diagnostic.Code;
import dev.upg.language.diagnostic.Diagnostic;
import dev.upg.language.source.Span;
import dev.upg.language.value.Value;
import dev.upg.machines.host.CommandResult;
import java.util.Map;
import java.util.Optional;

/** Output of a command of which some is missing: whoever reads it is told so, and never takes the rest for all of it. */
public final class IncompleteOutput {
  /** The output of a change is a file there before it is sent. */
  private static final String FULL = "the disk holding the login user's home directory may be full";

  private IncompleteOutput() {}

  /** @param result the fields of a command's result */
  public static Failure used(Map<String, Value> result, String node, Span at) {
    if (isTooLong(result.get("stdout").show()) || isTooLong(result.get("stderr").show())) {
      return Failure.of(Diagnostic.failed(Code.BAD_VALUE, "The output is too large to use", at,
          "the limit is " + CommandResult.KEPT_CHARACTERS / (1024 * 1024) + " million characters").help(
              "Reduce the output with `grep`, `tail` or `wc -l` on `" + node + "`."));
    }
    return Failure.of(Diagnostic.failed(Code.BAD_VALUE, "Some of the output from `" + node + "` is missing", at, FULL)
        .help("Free some space on the node (`df -h ~`), then run `upg resume`."));
  }

  /** What the log says where the output ends; empty when all of it is there, or the log has more than the result. */
  static Optional<String> inLog(CommandResult result) {
    return result.truncated() && !isTooLong(result.stdout()) && !isTooLong(result.stderr())
        ? Optional.of("upg: some of the output is missing: " + FULL)
        : Optional.empty();
  }

  /** A pair of surrogates isn't split. */
  private static boolean isTooLong(String kept) {
    return kept.length() >= CommandResult.KEPT_CHARACTERS - 1;
  }

  /** A recorded result is used that the journal has only in masked form. */
  public static Failure masked(Span at) {
    var told = Diagnostic
        .failed(Code.UNSETTLED, "A recorded value contains a secret and can't be decrypted", at,
            "it was recorded with other secrets, or was not saved")
        .help("Pass the secrets that the run started with. Otherwise, run `upg abort`.");
    return Failure.of(told);
  }
}
