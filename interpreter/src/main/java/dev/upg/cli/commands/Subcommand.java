package dev.upg.cli.commands;

import dev.upg.cli.running.Parts;
import dev.upg.cli.terminal.Environment;
import dev.upg.cli.terminal.InvalidArguments;
import dev.upg.cli.terminal.Refusal;
import java.io.IOException;
import java.util.concurrent.Callable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParameterException;

/** What the commands of upg have in common. */
@Command(parameterListHeading = "%nArguments:%n")
// `line` sets the fields, before picocli sets the options.
@SuppressWarnings("NullAway.Init")
public abstract class Subcommand implements Callable<Integer> {
  Environment environment;
  Parts parts;
  CommandSpec spec;

  /** Makes it ready to parse its arguments. A listed command gets {@code --help}. */
  public final CommandLine line(Environment environment, Parts parts) {
    var line = new CommandLine(this);
    this.environment = environment;
    this.parts = parts;
    this.spec = line.getCommandSpec();
    if (!spec.usageMessage().hidden()) {
      spec.addOption(OptionSpec.builder("-h", "--help").usageHelp(true).paramLabel("<help>")
          .description("Show this help.").build());
    }
    return line;
  }

  /** Returns the exit status. */
  abstract int execute() throws IOException, InterruptedException, Refusal;

  @Override
  public final Integer call() throws IOException, InterruptedException {
    environment.activity().show("Running upg " + spec.name());
    if (environment.errScreen(Environment.Colour.never).live() && !isForProgram()) {
      environment.activity().start();
    }
    try {
      return execute();
    } catch (Refusal refusal) {
      return refusal.tell(environment);
    } catch (InvalidArguments e) {
      throw new ParameterException(spec.commandLine(), String.valueOf(e.getMessage()));
    } finally {
      environment.activity().stop();
    }
  }

  /** A program may read a terminal too, as with {@code ssh -t}. */
  private boolean isForProgram() {
    var format = spec.findOption("--format");
    return environment.outIsTerminal() && format != null
        && format.stringValues().stream().anyMatch(name -> !name.matches("(?i)text|html"));
  }
}
