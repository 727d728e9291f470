package dev.upg.run.execute;

import dev.upg.language.value.Value;

/**
 * A server that is not running, although the run hasn't taken it down.
 *
 * @param message names the node, and says how to start the server
 */
public record StoppedServer(Value.NodeRef node, String message) {}
