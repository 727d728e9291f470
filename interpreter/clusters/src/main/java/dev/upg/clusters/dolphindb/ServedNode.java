package dev.upg.clusters.dolphindb;

import dev.upg.clusters.dolphindb.model.DolphindbModel;
import dev.upg.clusters.dolphindb.model.Member;
import dev.upg.clusters.dolphindb.model.Mode;
import dev.upg.clusters.dolphindb.script.Functions;
import dev.upg.clusters.dolphindb.wire.Node;
import dev.upg.run.clock.Clock;
import java.util.Optional;
import java.util.Set;

/** A node of the model behind its port. */
record ServedNode(DolphindbModel model, Member member, Functions functions, Clock clock) implements Node {
  static final String USER = "admin";
  static final String PASSWORD = "123456";
  private static final Set<String> GUEST_CALLS = Set.of("version()", "isNodeInitialized()");

  /** Logging in to an agent is documented only from 3.00.2, and only without high availability. The model never accepts it. */
  @Override
  public boolean knows(String user, String password) {
    synchronized (model) {
      return member.role() != Mode.AGENT && user.equals(USER) && model.logsIn(password.equals(PASSWORD));
    }
  }

  @Override
  public Optional<Object> run(String script, Optional<String> user) throws Refused {
    if (user.isEmpty() && !GUEST_CALLS.contains(script)) {
      throw new Refused("<NotAuthenticated>Login is required");
    }
    synchronized (model) {
      model.advanceTo(clock.now());
      return Optional.ofNullable(functions.run(member, script));
    }
  }
}
