package dev.upg.cases;

import dev.upg.transport.host.HostFailure;
import java.io.IOException;
import java.net.ConnectException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * How a node responds to a request.
 *
 * @param code the exit status or HTTP status; empty for success
 * @param failure one of {@link #FAILURES}, and optionally a message
 */
public record Response(Optional<Integer> code, String stdout, String stderr, boolean cut, Duration took,
    Optional<String> failure) {
  static final List<String> FAILURES = List.of("unreachable", "lost", "timeout", "refused", "killed", "key-refused",
      "unknown-key", "changed-key", "cannot-run");
  static final Response UNLISTED = new Response(Optional.empty(), "", "", false, Duration.ZERO,
      Optional.of("refused the test has no response for this request"));

  public static Response of(int code, String stdout, String stderr) {
    return new Response(Optional.of(code), stdout, stderr, false, Duration.ZERO, Optional.empty());
  }

  void throwIfFailure(String node, Duration timeout) throws HostFailure {
    if (failure.isEmpty()) {
      return;
    }
    var words = failure.get().split(" ", 2);
    var message = words.length > 1 ? words[1] : "connection refused";
    throw switch (words[0]) {
      case "unreachable" -> new HostFailure.Unreachable(node, "ssh " + node, message, new ConnectException(message));
      case "lost" -> lost(node);
      case "timeout" -> new HostFailure.TimedOut(node, timeout, true);
      case "killed" -> new HostFailure.KilledBySignal(node, "KILL");
      case "key-refused" -> new HostFailure.KeyRefused(node, "no key was accepted", "root: id_ed25519");
      case "unknown-key" ->
        new HostFailure.UnknownHostKey(node, "ssh " + node, "ssh-ed25519", "SHA256:abc", "known_hosts");
      case "changed-key" -> new HostFailure.ChangedHostKey(node, "ssh-ed25519", "SHA256:abc", "known_hosts:1");
      case "cannot-run" -> new HostFailure.CannotRun(node, "sudo asks for a password", "Allow it without one.");
      default -> new HostFailure.CannotRun(node, message, "See the test's exchanges.");
    };
  }

  static HostFailure lost(String node) {
    return new HostFailure.ConnectionLost(node, "the connection was reset", new IOException("Connection reset"));
  }
}
