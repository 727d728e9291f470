package dev.upg.transport.host;

import dev.upg.language.source.Resources;
import java.util.List;
import java.util.Locale;

/** The POSIX scripts that run on a node, from the resource directory {@code node}. The build runs {@link ScriptCompactor} on them. */
public enum NodeScript {
  DETECT, CONNECT, RESIDENT, RECHECK, SINGLE, KEEPER, STATUS, FOLLOW, FORGET, PROCESSES, SIGNAL, LOCK, JOURNAL, UPLOAD,
  // These run before a command, in the shell that starts it. They are in the subdirectory `prefix`.
  PREFIX_LOGIN, PREFIX_READ, PREFIX_PASSWORD, PREFIX_SKIP, PREFIX_NEWLINE, PREFIX_PID, PREFIX_MARK, PREFIX_STDERR, PREFIX_CD, PREFIX_INPUT, PREFIX_UNSTARTED;

  private String text;

  /** The source, relative to {@code node}. */
  public String file() {
    return name().toLowerCase(Locale.ROOT).replace('_', '/') + ".sh";
  }

  String resource() {
    return "/node/" + file() + ".min";
  }

  /** One line that ends with a semicolon. */
  public synchronized String text() {
    if (text == null) {
      text = Resources.find(resource())
          .orElseThrow(() -> new IllegalStateException(resource() + " is missing; build upg with Maven"));
    }
    return text;
  }

  /** The text, preceded by a command that sets its arguments. */
  public String with(List<String> arguments) {
    return "set -- " + ShellQuote.words(arguments) + ";" + text();
  }
}
