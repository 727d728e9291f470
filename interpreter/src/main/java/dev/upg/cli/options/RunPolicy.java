package dev.upg.cli.options;

import dev.upg.cli.options.RunOptions.Format;
import dev.upg.cli.terminal.Environment.Colour;
import dev.upg.show.notify.Target;
import java.util.List;

/**
 * How a run deals with people and with other runs, whatever it does.
 *
 * @param yes whether all questions of the playbook are answered with yes
 * @param approved those that are, by name
 * @param takeOver the runs that the cluster may be taken from
 * @param targets where people are told how it goes
 */
public record RunPolicy(boolean yes, List<String> approved, OnFailure onFailure, Format format, int verbosity,
    Colour colour,
    List<String> takeOver,
    List<Target> targets) {
  /** For the rollback after a failure. Answers given for the run count only if that was to roll back by itself. */
  public RunPolicy afterFailure(boolean isAutomatic) {
    return new RunPolicy(yes && isAutomatic, List.of(),
        isAutomatic ? new OnFailure(0, false, false) : onFailure,
        format, verbosity, colour, List.of(), targets);
  }

  /** Of what only looks. */
  public static RunPolicy looking(Format format, int verbosity, Colour colour) {
    return new RunPolicy(false, List.of(), OnFailure.ASK, format, verbosity, colour, List.of(), List.of());
  }
}
