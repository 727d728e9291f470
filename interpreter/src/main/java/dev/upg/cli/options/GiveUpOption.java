package dev.upg.cli.options;

import dev.upg.cli.terminal.InvalidArguments;
import dev.upg.language.diagnostic.Names;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine.Option;

/** {@code --give-up} and its {@code --reason}. */
public final class GiveUpOption {
  @Option(names = "--give-up", paramLabel = "NODE", split = ",", description = "Do without a node that is dead for good; may be repeated. It counts as down.")
  private List<String> nodes = List.of();

  @Option(names = "--reason", paramLabel = "TEXT", description = "Why it is given up, for the summary and the report.")
  private Optional<String> reason = Optional.empty();

  /** The reason for each node. */
  public Map<String, String> reasons() {
    if (nodes.isEmpty() ? reason.isPresent() : reason.filter(text -> !text.isBlank()).isEmpty()) {
      throw new InvalidArguments("`--give-up NODE` and `--reason TEXT` must be used together");
    }
    var reasons = new LinkedHashMap<String, String>();
    nodes.forEach(node -> reasons.put(node, reason.orElseThrow().strip()));
    return reasons;
  }

  /** Why a node can't be given up, if {@code whose} lacks one of them. */
  public static Optional<String> refusal(Collection<String> givenUp, List<String> known, String whose) {
    return givenUp.stream().filter(node -> !known.contains(node)).findFirst()
        .map(node -> "Can't give up `" + node + "`: the nodes of " + whose + " are " + Names.of(known));
  }
}
