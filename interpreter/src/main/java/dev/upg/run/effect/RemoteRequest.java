package dev.upg.run.effect;

import dev.upg.language.value.Value;
import dev.upg.transport.host.Repl;
import dev.upg.transport.host.Upload;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * A command for a node, all parts evaluated.
 *
 * @param text with values quoted for the shell
 * @param upload is sent before the command starts
 * @param accept the exit codes that aren't failures
 * @param repl of a probe whose program may stay open for the next one
 */
public record RemoteRequest(Value.NodeRef node, String text, Optional<String> user,
    Optional<String> directory, Map<String, String> environment, Optional<String> stdin, Optional<Upload> upload,
    Duration timeout, Set<Integer> accept, Optional<Repl> repl) {

  /** A command with the inventory's user and nothing else. */
  public static RemoteRequest of(Value.NodeRef node, String text, Duration timeout) {
    return new RemoteRequest(node, text, Optional.empty(), Optional.empty(), Map.of(), Optional.empty(),
        Optional.empty(), timeout, Set.of(0), Optional.empty());
  }

  /** The text for plans and logs. */
  String shown() {
    return upload.map(file -> file.shownWith(text)).orElse(text);
  }

  public RemoteRequest withUpload(Upload file) {
    return new RemoteRequest(node, text, user, directory, environment, stdin, Optional.of(file), timeout, accept, repl);
  }
}
