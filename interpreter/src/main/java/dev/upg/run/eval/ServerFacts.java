package dev.upg.run.eval;

import dev.upg.language.value.Value;
import java.util.Optional;

/**
 * What the library tells a plan about a server, before the first change.
 *
 * @param role may be empty
 * @param goal the version that it runs once its turn is over
 * @param takesTurn false if the run changes it together with all others
 */
public record ServerFacts(Value.NodeRef node, String role, Optional<String> running, Optional<String> goal,
    boolean isDown, boolean takesTurn) {}
