package dev.upg.clusters.dolphindb;

import dev.upg.clusters.dolphindb.model.DolphindbModel;
import dev.upg.clusters.dolphindb.model.Member;
import dev.upg.clusters.dolphindb.model.Mode;
import dev.upg.clusters.dolphindb.script.Functions;
import dev.upg.clusters.dolphindb.script.Site;
import dev.upg.clusters.dolphindb.wire.Session;
import dev.upg.clusters.script.Request;
import dev.upg.clusters.script.ScriptServer;
import dev.upg.clusters.script.Spool;
import dev.upg.run.clock.Clock;
import java.io.IOException;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;

/** Serves the processes of the hosts: gives each its port, tells it what happens, and notices its end. Guarded by the model's monitor. */
final class ProcessController extends ScriptServer {
  private final DolphindbModel model;
  private final DolphindbFaults faults;
  private final Site site;
  private final Functions functions;
  private final Set<String> stopping = new HashSet<>();
  private final Set<String> ready = new HashSet<>();
  private final Set<String> restarting = new HashSet<>();

  ProcessController(DolphindbModel model, Clock clock, DolphindbFaults faults, Spool spool, Site site) {
    super(model, clock, spool);
    this.model = model;
    this.faults = faults;
    this.site = site;
    this.functions = new Functions(model, site, this::startDataNode, node -> serving.terminate(node.name()));
    begin();
  }

  /** {@code node}, mode, site, version, host. */
  @Override
  protected void serve(Request request) throws IOException {
    var words = request.words();
    var alias = words.get(2).substring(words.get(2).lastIndexOf(':') + 1);
    synchronized (model) {
      catchUp();
      restarting.remove(alias);
      var member = model.find(alias).filter(one -> one.role().word().equals(words.get(1)));
      if (member.isEmpty()) {
        request.answer("fail There is no " + words.get(1) + " " + words.get(2) + " in this cluster");
        return;
      }
      boolean again = member.get().starts() > 0;
      var fault = again ? faults.startFails(member.get(), words.get(3)) : Optional.<String>empty();
      var failure = fault.or(() -> site.preload(member.get(), words.get(3)));
      if (failure.isPresent()) {
        request.answer("fail " + failure.get());
        return;
      }
      try {
        var port = Session.listen(member.get().port(), new ServedNode(model, member.get(), functions, clock));
        serving.add(alias, request);
        serving.listens(alias, port::close);
      } catch (IOException e) {
        request.answer("fail Failed to bind the socket on port " + member.get().port() + " with error code 98");
        return;
      }
      started(member.get(), words.get(3), again);
      request.answer("serve");
      if (!again && member.get().role() == Mode.AGENT) {
        model.of(Mode.DATANODE).stream().filter(node -> node.host().equals(member.get().host()))
            .forEach(this::startDataNode);
      }
    }
  }

  private void started(Member member, String version, boolean again) {
    if (again) {
      faults.restarts(member, version, model);
    } else {
      countStart();
    }
    model.started(member.name(), version);
    if (member.role() == Mode.CONTROLLER) {
      member.restartInterval(site.setting(member, "datanodeRestartInterval").map(Integer::parseInt).orElse(0));
    }
  }

  /** Has the agent start a data node of its host; nothing happens while there is no agent. */
  void startDataNode(Member node) {
    agentOf(node).ifPresent(agent -> tell(agent.name(), "start " + node.site()));
  }

  private Optional<Member> agentOf(Member node) {
    return model.of(Mode.AGENT).stream().filter(agent -> agent.host().equals(node.host()) && agent.serves())
        .findFirst();
  }

  /** As the leader does with {@code datanodeRestartLevel=OFFLINE}; before 2.00.9.4 {@code datanodeRestartInterval} has 100 seconds too many. */
  private void restartDataNodes() {
    int interval = model.leader().map(Member::restartInterval).orElse(0);
    for (var node : model.of(Mode.DATANODE)) {
      boolean isMissed = interval > 0 && node.starts() > 0 && !node.isAlive()
          && !node.stateSince().plusSeconds(interval % 100).isAfter(model.now());
      if (isMissed && agentOf(node).isPresent() && restarting.add(node.name())) {
        startDataNode(node);
      }
    }
  }

  private void tell(String alias, String line) {
    try {
      serving.get(alias).answer(line);
    } catch (IOException e) {
      // It ended at this moment, which is noticed soon.
      return;
    }
  }

  @Override
  protected void cleanUp(String alias, Request process) {
    stopping.remove(alias);
    ready.remove(alias);
    process.discard();
  }

  @Override
  protected void look() {
    for (var alias : serving.names()) {
      var member = model.server(alias);
      if (serving.get(alias).has("stopping") && stopping.add(alias)) {
        faults.stops(member, model);
        model.stopping(alias);
      }
      if (model.hasWorkedOff(alias)) {
        tell(alias, "bye");
      }
      if (member.serves() && ready.add(alias)) {
        functions.runStartupScript(member);
        tell(alias, "log Job scheduler initialization completed.");
      }
    }
    restartDataNodes();
  }
}
