package dev.upg.tests.resume;

import dev.upg.tests.resume.Event.Request;
import dev.upg.tests.resume.Exit.Status;
import java.util.List;
import java.util.Set;

/** Checks the invariants after each command of a rollback. Like {@link Oracle}, it sees only the nodes and the screen. */
final class RollbackOracle {
  private final Cluster cluster;
  private final List<Request> ofRun;

  /** Create it before the first command. */
  RollbackOracle(Cluster cluster) {
    this.cluster = cluster;
    this.ofRun = cluster.log.requests();
  }

  static boolean isOver(Exit exit) {
    return exit.status() == Status.SUCCEEDED || exit.errors().contains("it has changed no server");
  }

  void check(Exit exit) {
    if (exit.status() == Status.CRASHED) {
      throw new Violation("no dead end: upg crashed", exit.errors());
    }
    var all = cluster.log.requests();
    var own = all.subList(ofRun.size(), all.size()).stream().filter(Request::isApplied).toList();
    own.forEach(request -> checkRequest(request, own));
    if (isOver(exit)) {
      checkServers();
    }
    if (exit.status() == Status.SUCCEEDED) {
      checkSettings();
    }
  }

  private void checkRequest(Request request, List<Request> own) {
    if (request.statement() != RollbackPlaybooks.STATEMENT && !Set.of("restore", "always").contains(request.verb())) {
      throw new Violation("rollback: it continued the run", request.text());
    }
    if (cluster.outages.contains(request) && !request.down().isEmpty()) {
      throw new Violation("availability: a rollback stopped a second server",
          request.text() + " while " + request.down() + " are down");
    }
    var same = own.stream().filter(other -> other.text().equals(request.text())).toList();
    if (Set.of("stop", "work").contains(request.verb()) && Repeats.of(cluster.log).unexcused(same) > 1) {
      throw new Violation("once: a change of a rollback ran again", request.text());
    }
  }

  private void checkServers() {
    for (var request : ofRun) {
      var node = cluster.node(request.node());
      if (request.isApplied() && request.verb().equals("stop") && (node.upgraded || !node.isUp())) {
        throw new Violation("rollback: a server doesn't run the old version", node.name);
      }
    }
    for (var node : cluster.nodes()) {
      if (!node.isUp()) {
        throw new Violation("rollback: a server is down", node.name);
      }
    }
  }

  private void checkSettings() {
    for (var node : cluster.nodes()) {
      node.settings.forEach((key, value) -> {
        if (!value.equals(Node.originalSetting(node.name))) {
          throw new Violation("rollback: a setting isn't restored", key + " on " + node.name + " is " + value);
        }
      });
    }
  }
}
