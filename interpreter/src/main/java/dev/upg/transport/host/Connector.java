package dev.upg.transport.host;

import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;

/** Opens hosts. One host per address, however often it is asked for. Thread-safe. */
public interface Connector extends AutoCloseable {
  /** Doesn't connect yet: the first command does. */
  Host host(HostAddress address);

  /** Where a connection to this address would go, with the SSH configuration if that can be read. Doesn't connect. */
  default Endpoint endpoint(HostAddress address) throws InterruptedException {
    return Endpoint.of(address);
  }

  /** The response to a request over HTTP or a database's protocol. */
  record Reply(int status, String body) {}

  /** In a test, responds to such a request in place of the server. Empty for real hosts: the caller sends the request. */
  default Optional<Reply> scripted(String node, String request, boolean changes, Duration timeout)
      throws HostFailure, InterruptedException {
    return Optional.empty();
  }

  /** Where the run works on this machine. Empty in a test or a practice run that must leave this machine alone. */
  default Optional<Path> localDirectory() {
    return Optional.empty();
  }

  /** Closes every connection. */
  @Override
  void close();
}
