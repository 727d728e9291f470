package dev.upg.cli;

import dev.upg.cli.commands.BugReport;
import dev.upg.cli.commands.UpgCommand;
import dev.upg.cli.running.Parts;
import dev.upg.cli.terminal.Environment;

/** The program. */
public final class Main {
  private Main() {}

  public static void main(String[] arguments) {
    System.exit(execute(Environment.ofProcess(), arguments));
  }

  /** Never throws: what no command expected is a bug of upg and becomes a report. */
  static int execute(Environment environment, String... arguments) {
    return execute(environment, new Parts(), arguments);
  }

  static int execute(Environment environment, Parts parts, String... arguments) {
    int code;
    try {
      code = UpgCommand.execute(environment, parts, arguments);
    } catch (Throwable bug) {
      code = BugReport.tell(bug, environment);
    }
    environment.out().flush();
    environment.err().flush();
    return code;
  }
}
