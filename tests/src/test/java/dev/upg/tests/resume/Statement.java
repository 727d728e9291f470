package dev.upg.tests.resume;

import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * A statement of a generated playbook, or a few that belong together. Removing a statement or an option leaves a playbook that is still safe to
 * run, if it compiles.
 *
 * @param id positive and unique in its playbook; each of its commands carries it
 * @param target the id of the enclosing {@code NODES} or {@code PICK} whose node it works on; 0 is {@code kv[0]} and -1 is {@code kv[1]}
 * @param otherwise the {@code else} of a {@code BRANCH}
 */
record Statement(int id, Kind kind, int target, Set<Option> options, List<Statement> body, List<Statement> otherwise) {
  enum Kind {
    WORK, UPLOAD,
    /** Stops a server, runs the body, starts the new version and checks it. */
    RESTART,
    /** Reads a file and clears it, runs the body, and writes the file back. */
    SAVE,
    /** A check that passes unless the cluster is unhealthy. */
    CHECK, ENSURE, NODES, TASKS,
    /** Names a node for its body. */
    PICK, SCOPE, TRY, GUARD, BRANCH,
    /** Moves its body into an action. */
    CALL, STEP,
    /** A statement that needs no node; the default is {@code say}. */
    LOCAL
  }

  enum Option {
    // Commands
    RERUN, SKIP, SECRET, FROM_REMOTE, AS_ARGUMENT,
    /** With {@code as}, {@code in} and the variables of an {@code env} statement. */
    CLAUSES,
    /** The playbook reads its output. */
    READS_OUTPUT,
    /** A restart or a scope that a module of the user declares. */
    IN_MODULE,
    /** A wait for the server to be gone follows the stop. */
    AWAITS_EXIT,
    /** The playbook's first check. Its probes are so slow that its wait times out, and only its {@code else} finds the cluster healthy. */
    SLOW_PREFLIGHT,
    // Checks; the default is `require`
    WAIT, WAIT_THRICE, WAIT_IN_LAMBDA, WAIT_ROLLS_BACK, IF_ROLLS_BACK, ENSURE_STARTED,
    /** The block that makes the condition true has a scope. */
    FIX_IN_SCOPE,
    // Lists; the default is the group
    FILTERED, RECORDS, RECORDS_WITH_PID, DUPLICATES, PROBED,
    // Loops
    NAMED_NODE, WHERE, BY_NAME, BY_ROLE, BATCH, GROWING_BATCH, HALF_BATCH, PARALLEL, GROUPED, APART, SPREAD, STOP_AFTER,
    /** Ordered by role, with a {@code require} that the leader is last. */
    LEADER_LAST,
    // Picks and branches
    LEADER,
    // Scopes
    STAYS, HARMFUL, ENTER_RERUN, ENTER_ENSURE,
    /** The body begins with a drain, which undoes itself when the setting is restored. */
    DRAINS,
    // Handlers
    RESCUE, RESCUE_FAILS, ALWAYS,
    // Calls; none of these changes what the body does
    RETURNS_VALUE, RETURNS_FROM_LOOP, RETURNS_FROM_BLOCK,
    // Local statements
    CONFIRM, PAUSE
  }

  Statement {
    var sorted = EnumSet.noneOf(Option.class);
    sorted.addAll(options);
    options = Collections.unmodifiableSet(sorted);
    body = List.copyOf(body);
    otherwise = List.copyOf(otherwise);
  }

  boolean has(Option option) {
    return options.contains(option);
  }

  boolean isHarmful() {
    return has(Option.HARMFUL) && !has(Option.STAYS);
  }

  boolean isBatched() {
    return has(Option.BATCH) || has(Option.GROWING_BATCH) || has(Option.HALF_BATCH) || has(Option.PARALLEL);
  }

  boolean isOverRecords() {
    return has(Option.RECORDS) || has(Option.RECORDS_WITH_PID);
  }

  /** This statement and all inside it. */
  Stream<Statement> all() {
    return Stream.concat(Stream.of(this), Stream.concat(body.stream(), otherwise.stream()).flatMap(Statement::all));
  }
}
