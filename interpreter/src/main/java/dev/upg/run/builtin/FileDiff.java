package dev.upg.run.builtin;

import dev.upg.language.source.UnifiedDiff;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import org.apache.commons.lang3.StringUtils;

/** What a plan shows of a change to a file. It is bounded, and has neither the run's secrets nor {@link LikelySecrets}. */
final class FileDiff {
  /** In bytes. */
  static final int LARGEST = 256 * 1024;

  private static final int MOST_COMPARED = 10_000;
  private static final int MOST_SHOWN = 400;
  private static final int WIDEST = 300;
  private static final Pattern NOT_TEXT = Pattern.compile("[\\x00-\\x08\\x0e-\\x1f\\x{fffd}]");
  private static final Pattern SETTING = Pattern.compile("\\W*+[\\w.-]++[\"']?(\\s*+[=:]\\s*+|\\s++)(?=[^\\s=])");

  private FileDiff() {}

  /** Returns the hunks, or a line that says why there are none. {@code mask} hides the run's secrets. */
  static List<String> lines(String path, byte[] before, byte[] after, UnaryOperator<String> mask) {
    var old = new String(before, StandardCharsets.UTF_8);
    var now = new String(after, StandardCharsets.UTF_8);
    if (Math.max(before.length, after.length) > LARGEST
        || Math.max(old.lines().count(), now.lines().count()) > MOST_COMPARED) {
      return List.of("(too large to compare)");
    }
    if (Arrays.equals(before, after)) {
      return List.of();
    }
    if (NOT_TEXT.matcher(old + now).find()) {
      return List.of("(not shown: binary, or not UTF-8)");
    }
    if (LikelySecrets.isKeyFile(path, old) || LikelySecrets.isKeyFile(path, now)
        || mask.apply(now).strip().equals(LikelySecrets.HIDDEN)) {
      return List.of("(not shown: it may be a key or a password)");
    }
    var oldLines = List.of(old.split("\n", -1));
    var newLines = List.of(now.split("\n", -1));
    var hunks = UnifiedDiff.hunks(old, now, withoutReplacedSecrets(oldLines, newLines, mask), hidden(newLines, mask));
    var shown = new ArrayList<>(
        hunks.stream().limit(MOST_SHOWN).map(line -> StringUtils.abbreviate(line, "…", WIDEST)).toList());
    if (hunks.size() > MOST_SHOWN) {
      shown.add("(" + (hunks.size() - MOST_SHOWN) + " more lines)");
    }
    return List.copyOf(shown);
  }

  private static List<String> hidden(List<String> lines, UnaryOperator<String> mask) {
    return LikelySecrets.hide(lines.stream().map(mask).toList());
  }

  /** If the new text has a secret of the run, any removed line may have its predecessor, unless that setting stays without a secret. */
  private static List<String> withoutReplacedSecrets(List<String> before, List<String> after,
      UnaryOperator<String> mask) {
    var secret = new HashSet<String>();
    var plain = new HashSet<String>();
    for (var line : after) {
      var masked = mask.apply(line);
      (masked.equals(line) ? plain : secret).add(setting(masked));
    }
    plain.remove("");
    var kept = new HashSet<>(after);
    var shown = new ArrayList<>(hidden(before, mask));
    for (int i = 0; i < before.size(); i++) {
      var line = before.get(i);
      if (secret.isEmpty() || kept.contains(line) || line.isBlank()) {
        continue;
      }
      var setting = setting(shown.get(i));
      if (secret.contains(setting)) {
        shown.set(i, setting + LikelySecrets.HIDDEN);
      } else if (!plain.contains(setting)) {
        shown.set(i, (secret.contains("") ? "" : setting) + LikelySecrets.HIDDEN);
      }
    }
    return shown;
  }

  /** The line up to its value; empty if it isn't a name with a value. */
  private static String setting(String line) {
    var found = SETTING.matcher(line);
    return found.lookingAt() ? found.group() : "";
  }
}
