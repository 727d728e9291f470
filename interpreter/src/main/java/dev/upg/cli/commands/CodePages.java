package dev.upg.cli.commands;

import dev.upg.language.diagnostic.Code;
import dev.upg.language.source.Resources;
import java.util.Optional;

/** The pages of {@code upg explain}: Markdown, one for each code. */
public final class CodePages {
  private CodePages() {}

  /** The page as written; empty when there is none. */
  public static Optional<String> page(Code code) {
    return Resources.find("/explain/" + code.id() + ".md");
  }

  /** What follows the code in the first line: {@code # UPG2001: Undefined name}. */
  public static String title(String page) {
    var first = page.lines().findFirst().orElse("");
    return first.substring(first.indexOf(':') + 1).strip();
  }

  /** The page for a terminal: no marks of headings and fences, code set in by four blanks. */
  static String readable(String page) {
    var text = new StringBuilder();
    boolean code = false;
    for (var line : page.lines().toList()) {
      if (line.startsWith("```")) {
        code = !code;
      } else if (code) {
        text.append(line.isEmpty() ? "" : "    " + line).append('\n');
      } else {
        text.append(line.replaceFirst("^#+ ", "")).append('\n');
      }
    }
    return text.toString().stripTrailing();
  }
}
