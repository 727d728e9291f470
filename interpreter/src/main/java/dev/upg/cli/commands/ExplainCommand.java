package dev.upg.cli.commands;

import dev.upg.cli.terminal.Exit;
import dev.upg.cli.terminal.Suggestion;
import dev.upg.language.diagnostic.Code;
import java.util.Arrays;
import java.util.Comparator;
import java.util.Optional;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code upg explain}. */
@Command(name = "explain", customSynopsis = "upg explain [CODE]", description = {
    "Explain an error code, a finding, a statement or a lint setting."}, footer = {"", "Examples:",
        "  upg explain UPG9003", "  upg explain foreach", "  upg explain             list all codes",
        "  upg explain findings    list the codes of findings"})
final class ExplainCommand extends Subcommand {
  @Parameters(arity = "0..1", paramLabel = "CODE", description = "An error code, keyword or setting (default: list "
      + "all codes).")
  private Optional<String> code;

  @Override
  int execute() {
    return code.map(this::explain).orElseGet(this::list);
  }

  private int explain(String wanted) {
    var found = Code.of(wanted.strip()).flatMap(CodePages::page).map(CodePages::readable)
        .or(() -> Reference.about(wanted)).or(() -> findings(wanted.strip()));
    if (found.isEmpty()) {
      var codes = Stream.concat(Arrays.stream(Code.values()).map(Code::id),
          new FindingPages().codes());
      return environment.refuse("Unknown code `" + wanted + "`"
          + Suggestion.of(wanted, Stream.concat(codes, Reference.words()).toList())
          + "\nRun `upg explain` to list all codes.");
    }
    environment.out().println(found.get());
    return Exit.FINE;
  }

  private static Optional<String> findings(String wanted) {
    return wanted.equals("findings") ? Optional.of(new FindingPages().list()) : new FindingPages().about(wanted);
  }

  private int list() {
    for (var each : Arrays.stream(Code.values()).sorted(Comparator.comparing(Code::id)).toList()) {
      CodePages.page(each)
          .ifPresent(page -> environment.out().println(each.id() + "  " + CodePages.title(page)));
    }
    return Exit.FINE;
  }
}
