package dev.upg.cli.options;

import dev.upg.cli.terminal.InvalidArguments;
import dev.upg.language.value.Quantities;
import dev.upg.run.clock.DailyWindow;
import dev.upg.run.execute.Schedule;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine.Option;

/** The maintenance window on the command line of {@code upg run}, {@code plan} and {@code resume}. */
public final class WindowOptions {
  @Option(names = "--window", paramLabel = "HOURS", description = "Daily maintenance window, such as '22:00-05:00 Europe/Berlin', or none. "
      + "Stop before a node that isn't expected to finish inside it. A resume and a saved plan keep it.")
  private Optional<String> window = Optional.empty();

  @Option(names = "--node-time", paramLabel = "TIME", description = "With a window: expect each node to take at least this long, such as 20m.")
  private Optional<String> nodeTime = Optional.empty();

  /** The options that were given, as {@link Schedule} reads them. */
  public Map<String, String> facts() {
    try {
      window.filter(text -> !text.equals("none")).ifPresent(DailyWindow::parse);
    } catch (IllegalArgumentException e) {
      throw new InvalidArguments(
          "Invalid `--window` `" + window.get() + "`: " + e.getMessage() + ". Example: '22:00-05:00 Europe/Berlin'");
    }
    if (nodeTime.isPresent() && nodeTime.flatMap(Quantities::duration).filter(time -> time.toDays() == 0).isEmpty()) {
      throw new InvalidArguments(
          "`--node-time` expects a duration under a day, such as 20m; found `" + nodeTime.get() + "`");
    }
    var facts = new LinkedHashMap<String, String>();
    window.ifPresent(text -> facts.put(Schedule.WINDOW, text));
    nodeTime.ifPresent(text -> facts.put(Schedule.NODE_TIME, text));
    return facts;
  }
}
