package dev.upg.cli.commands;

import dev.upg.cli.running.Parts;
import dev.upg.cli.terminal.Environment;
import dev.upg.cli.terminal.Exit;
import dev.upg.run.session.ThisProcess;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Help;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** {@code upg} itself: it only knows its subcommands. */
@Command(name = "upg", customSynopsis = "upg COMMAND …", description = {"Rolling upgrades of distributed databases.",
    "The whole playbook is checked before any host is touched."}, commandListHeading = "", footer = {
        "",
        "Examples:", "  upg run pegasus/upgrade --practice",
        "      try it: upgrade a practice cluster on this machine", "  upg lint my-upgrade.upg",
        "      check a playbook", "  upg playbooks", "      list the ready-made playbooks",
        "  upg doc pegasus", "      browse the library", "", "Run `upg help COMMAND` for details."})
public final class UpgCommand implements Callable<Integer> {
  @Spec
  private CommandSpec spec;

  @Option(names = {"-h", "--help"}, usageHelp = true, description = "Show this help.")
  private boolean help;

  @Option(names = {"-V", "--version"}, versionHelp = true, description = "Show the version.")
  private boolean version;

  /** Does what a command line says. */
  public static int execute(Environment environment, Parts parts, String... arguments) {
    boolean asksForHelp = arguments.length > 0 && arguments[0].equals("help");
    var meant = asksForHelp ? help(commands().keySet(), arguments) : arguments;
    return commandLine(environment, parts, meant).execute(withLimitFiles(meant));
  }

  /** picocli would replace the {@code @FILE} of {@code --limit} with the file's words. */
  private static String[] withLimitFiles(String... arguments) {
    return IntStream.range(0, arguments.length)
        .mapToObj(i -> (i > 0 && arguments[i - 1].equals("--limit") && arguments[i].matches("@[^@].*") ? "@" : "")
            + arguments[i])
        .toArray(String[]::new);
  }

  /** {@code help run} as {@code run --help}; a command that doesn't exist is left to be told. */
  private static String[] help(Set<String> commands, String... arguments) {
    if (arguments.length == 1) {
      return new String[]{"--help"};
    }
    return commands.contains(arguments[1]) ? new String[]{arguments[1], "--help"} : new String[]{arguments[1]};
  }

  /**
   * Ready to execute {@code arguments}. picocli takes a while to look into a class, so when the first argument names a
   * command, only this one is made.
   */
  static CommandLine commandLine(Environment environment, Parts parts, String... arguments) {
    var line = new CommandLine(new UpgCommand());
    var commands = commands();
    var named = arguments.length == 0 ? null : commands.get(arguments[0]);
    if (named != null) {
      line.addSubcommand(named.get().line(environment, parts));
    } else {
      commands.values().forEach(command -> line.addSubcommand(command.get().line(environment, parts)));
    }
    line.setOut(environment.out());
    line.setErr(environment.err());
    line.setColorScheme(Help.defaultColorScheme(Help.Ansi.OFF));
    line.setHelpFactory(GroupedHelp::new);
    line.setCaseInsensitiveEnumValuesAllowed(true);
    line.setParameterExceptionHandler(new UsageErrors());
    line.setExecutionExceptionHandler((bug, command, result) -> BugReport.tell(bug, environment));
    line.getCommandSpec().versionProvider(() -> new String[]{ThisProcess.upg()});
    return line;
  }

  private static Map<String, Supplier<Subcommand>> commands() {
    var commands = new LinkedHashMap<String, Supplier<Subcommand>>();
    commands.put("run", () -> new RunCommand());
    commands.put("plan", () -> new PlanCommand());
    commands.put("rehearse", () -> new RehearseCommand());
    commands.put("resume", () -> new ResumeCommand());
    commands.put("rollback", () -> new RollbackCommand());
    commands.put("abort", () -> new AbortCommand());
    commands.put("runs", () -> new RunsCommand());
    commands.put("show", () -> new ShowCommand());
    commands.put("report", () -> new ReportCommand());
    commands.put("lint", () -> new LintCommand());
    commands.put("test", () -> new TestCommand());
    commands.put("fmt", () -> new FmtCommand());
    commands.put("doc", () -> new DocCommand());
    commands.put("explain", () -> new ExplainCommand());
    commands.put("playbooks", () -> new PlaybooksCommand());
    commands.put("new", () -> new NewCommand());
    commands.put("fetch", () -> new FetchCommand());
    commands.put("inventory", () -> new InventoryCommand());
    commands.put("lsp", () -> new LspCommand());
    commands.put("version", () -> new VersionCommand());
    commands.put("completion", () -> new CompletionCommand());
    commands.put("man", () -> new ManCommand());
    return commands;
  }

  @Override
  public Integer call() {
    spec.commandLine().usage(spec.commandLine().getErr());
    return Exit.REFUSED;
  }
}
