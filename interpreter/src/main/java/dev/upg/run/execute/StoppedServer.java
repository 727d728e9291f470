package dev.upg.run.execute;

import dev.upg.language.value.Value;

/**
 * A server that is not running, although the run hasn't taken it down.
 *
 * @param finding names the node and the server
 * @param advice how to start the server; may be empty
 */
public record StoppedServer(Value.NodeRef node, String finding, String advice) {
  public String message() {
    return advice.isEmpty() ? finding : finding + ". " + advice;
  }
}
