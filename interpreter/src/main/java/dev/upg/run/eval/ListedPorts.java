package dev.upg.run.eval;

import dev.upg.language.check.CheckedProgram;
import dev.upg.language.tree.Expression;
import dev.upg.language.value.Value;
import dev.upg.run.effect.Failure;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The ports of the servers that a group's {@code discover} lists on a host.
 *
 * @param failure why it couldn't, with secrets masked
 */
public record ListedPorts(CheckedProgram.Group group, Value.NodeRef host, List<Long> ports, Optional<String> failure) {
  /** Probes each bare host that isn't given up. */
  public static List<ListedPorts> of(CheckedProgram.Group group, Frame top) {
    var listed = new ArrayList<ListedPorts>();
    var frame = top.unrecorded().unattended();
    var hosts = new ArrayList<Value.NodeRef>();
    for (var host : frame.program().bound().bareHosts(group)) {
      if (frame.ledger().isGivenUp(host.name())) {
        listed.add(new ListedPorts(group, host, List.of(), Optional.empty()));
      } else {
        hosts.add(host);
      }
    }
    if (group.declaration().discovery().orElse(null) instanceof Expression.Lambda lambda) {
      try (var ahead = AskedAhead.of(lambda, List.copyOf(hosts), frame)) {
        var function = ahead.inOrder(lambda, frame);
        hosts.forEach(host -> listed.add(probe(group, host, function, frame)));
      }
    }
    return listed;
  }

  private static ListedPorts probe(CheckedProgram.Group group, Value.NodeRef host, Value.Function function,
      Frame frame) {
    try {
      var ports = Discovery.servers(function, host).stream()
          .map(server -> server.getOrDefault(CheckedProgram.Group.PORT, "")).toList();
      // Leaving out only the server without a valid port would hide it.
      boolean isValid = ports.stream().allMatch(port -> port.matches("[1-9]\\d{0,4}"))
          && ports.stream().distinct().count() == ports.size();
      if (!isValid && ports.size() > 1) {
        return new ListedPorts(group, host, List.of(), Optional.of("`discover` must give each server its own `port`"));
      }
      return new ListedPorts(group, host, isValid ? ports.stream().map(Long::valueOf).toList() : List.of(),
          Optional.empty());
    } catch (Failure failure) {
      return new ListedPorts(group, host, List.of(),
          Optional.of(frame.reporter().hideSecrets(failure.diagnostic().title())));
    }
  }
}
