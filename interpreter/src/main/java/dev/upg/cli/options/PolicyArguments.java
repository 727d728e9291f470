package dev.upg.cli.options;

import dev.upg.cli.options.RunOptions.Format;
import dev.upg.cli.terminal.Environment;
import dev.upg.cli.terminal.Environment.Colour;
import dev.upg.cli.terminal.InvalidArguments;
import dev.upg.show.notify.Target;
import java.util.Arrays;
import java.util.List;
import picocli.CommandLine.Option;

/** The options that {@code upg run}, {@code resume}, {@code rollback} and {@code abort} share. */
public final class PolicyArguments {
  @Option(names = {"-y", "--yes"}, description = "Answer yes to all of the playbook's confirmation prompts.")
  private boolean yes;

  @Option(names = "--approve", paramLabel = "NAME", split = ",", description = "Answer yes to the prompt with this name, or at this FILE:LINE. May be repeated.")
  private List<String> approved = List.of();

  @Option(names = "--on-failure", paramLabel = "ask|stop|rollback|retry=N", converter = OnFailure.Converter.class, description = "What to do when a step fails: ask (the default; stops if there is no terminal), stop, rollback, or retry=N (retry N "
      + "times, 10 seconds apart, then ask).")
  private OnFailure onFailure = OnFailure.ASK;

  @Option(names = "--format", paramLabel = "FORMAT", description = "text (the default) or json (one event per line).")
  private Format format = Format.text;

  @Option(names = {"-v", "--verbose"}, description = "Also show probes; -vv adds command output.")
  private boolean[] verbose = {};

  @Option(names = "--detach", description = "Run in the background, even after the terminal is closed.")
  private boolean detach;

  @Option(names = Detachment.OPTION, hidden = true)
  private boolean detached;

  @Option(names = "--take-over", paramLabel = "RUN", description = "Take over the cluster lock from RUN; use "
      + "`unknown` if the lock can't be read. May be repeated.")
  private List<String> takeOver = List.of();

  @Option(names = "--notify", paramLabel = "[TYPE=]URL", description = "Send progress, prompts and failures to a "
      + "webhook. TYPE is json (the default), slack, dingtalk, feishu or wecom. May be repeated. "
      + "Default: UPG_NOTIFY (space-separated).")
  private List<String> notify = List.of();

  @Option(names = "--color", paramLabel = "WHEN", description = "auto (the default), always or never.")
  private Colour colour = Colour.auto;

  public RunPolicy policy(Environment environment) {
    if (takeOver.stream().anyMatch(String::isBlank)) {
      throw new InvalidArguments("`--take-over` expects a run name; check for an unset shell variable");
    }
    return new RunPolicy(yes, approved, onFailure, format, verbose.length, colour, takeOver,
        targets(environment));
  }

  /** Whether another process is to do it. */
  public boolean detaches() {
    return detach && !detached;
  }

  /** Whether this is that process. */
  public boolean isDetached() {
    return detached;
  }

  /** Where people are told how a run goes: `--notify`, or the environment variable where there is none. */
  private List<Target> targets(Environment environment) {
    var texts = notify.isEmpty()
        ? environment.variable().apply("UPG_NOTIFY").map(text -> Arrays.asList(text.strip().split("\\s+")))
            .orElse(List.of())
        : notify;
    return texts.stream().map(this::target).toList();
  }

  /** An address isn't shown: whoever has it can write there. */
  private Target target(String text) {
    try {
      return Target.of(text);
    } catch (IllegalArgumentException e) {
      throw new InvalidArguments((notify.isEmpty() ? "UPG_NOTIFY" : "`--notify`")
          + " expects URL or TYPE=URL: " + e.getMessage());
    }
  }
}
