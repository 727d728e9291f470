package dev.upg.cli.options;

import dev.upg.run.bind.Acceptances;
import java.util.List;
import java.util.stream.Stream;
import picocli.CommandLine.Option;

/** {@code --accept}. */
public final class AcceptOption {
  @Option(names = "--accept", paramLabel = "CODE=REASON", description = "Go ahead despite the preflight's findings with this code. The reason goes into the report. May be repeated.")
  private List<String> accepted = List.of();

  /** Adds the acceptances to the values of {@code --set}. A missing reason is refused when they are bound. */
  public List<String> and(List<String> settings) {
    return Stream.concat(settings.stream(),
        accepted.stream().map(one -> Acceptances.PREFIX + one + (one.contains("=") ? "" : "="))).toList();
  }
}
