package dev.upg.clusters.openmldb;

import dev.upg.clusters.openmldb.client.Client;
import dev.upg.clusters.openmldb.client.Invocation;
import dev.upg.clusters.openmldb.client.OpsTool;
import dev.upg.clusters.openmldb.client.Site;
import dev.upg.clusters.openmldb.http.Cluster;
import dev.upg.clusters.openmldb.http.ComponentPort;
import dev.upg.clusters.openmldb.model.Build;
import dev.upg.clusters.openmldb.model.Component;
import dev.upg.clusters.openmldb.model.OpenmldbModel;
import dev.upg.clusters.script.Request;
import dev.upg.clusters.script.ScriptServer;
import dev.upg.clusters.script.Spool;
import dev.upg.run.clock.Clock;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;

/**
 * Serves the scripts of the hosts: clients, tools, waits of {@code start.sh}, and the components' processes, whose ports it opens and whose
 * ends it notices. Its state is guarded by the model's monitor.
 */
final class ProcessController extends ScriptServer {
  private final OpenmldbModel model;
  private final OpenmldbFaults faults;
  private final Site site;
  private final Installation installation;

  ProcessController(OpenmldbModel model, Clock clock, OpenmldbFaults faults, Spool spool, Site site,
      Installation installation) {
    super(model, clock, spool);
    this.model = model;
    this.faults = faults;
    this.site = site;
    this.installation = installation;
    begin();
  }

  @Override
  protected void serve(Request request) throws IOException, InterruptedException {
    var words = request.words();
    switch (words.getFirst()) {
      case "server" -> start(request);
      case "nap" -> nap(request);
      case "client" -> {
        keep(request);
        synchronized (model) {
          model.advanceTo(clock.now());
          var call = Invocation.of(build(words.get(1)), words.subList(2, words.size()), request.input());
          request.finish(new Client(model, site).run(call), "", 0);
        }
      }
      default -> {
        keep(request);
        new OpsTool(model, clock, site, request::answer).run(words.subList(1, words.size()));
      }
    }
  }

  private static Build build(String told) {
    return new Build(told.substring(0, told.indexOf('-')), told.substring(told.indexOf('-') + 1));
  }

  /** {@code nap}, seconds; of {@code start.sh} also the verb, the component and the work directory. */
  private void nap(Request request) throws IOException, InterruptedException {
    try (request) {
      var words = request.words();
      if (words.size() > 4) {
        synchronized (model) {
          componentAt(Path.of(words.get(4)), words.get(3)).ifPresent(name -> faults.scripted(words.get(2), name));
        }
      }
      var length = Duration.ofSeconds(Long.parseLong(words.get(1)));
      if (words.size() > 4) {
        clock.sleepAtWork(length);
      } else {
        // No run waits for a monitor: time isn't to leap for it while a run's command is at work.
        clock.sleep(length);
      }
      request.answer("woken");
    }
  }

  private Optional<String> componentAt(Path home, String role) {
    return OpenmldbLayout.PLACES.stream().filter(place -> place.role().word().equals(role))
        .filter(place -> installation.home(place).equals(home))
        .map(OpenmldbLayout.Place::name).findFirst();
  }

  /** {@code server}, role, endpoint, version, id of its monitor, Spark's version. */
  private void start(Request request) throws IOException {
    var words = request.words();
    synchronized (model) {
      catchUp();
      var found = model.servers().stream().filter(one -> one.endpoint().equals(words.get(2)))
          .filter(one -> one.role().word().equals(words.get(1))).findFirst();
      if (found.isEmpty()) {
        request.answer("fail There is no " + words.get(1) + " " + words.get(2) + " in this cluster");
        return;
      }
      var component = found.get();
      boolean again = component.starts() > 0;
      var files = build(words.get(3));
      if (serving.has(component.name())) {
        request.answer("fail Fail to listen on " + component.endpoint() + ", address already in use");
        return;
      }
      var failure = again ? faults.startFails(component, files) : Optional.<String>empty();
      var build = again ? faults.buildOf(component, files) : files;
      if (again && failure.isEmpty()) {
        faults.restarts(component, build, !words.get(4).isEmpty());
      }
      failure = failure.or(() -> model.started(component.name(), build));
      if (failure.isPresent()) {
        request.answer("fail " + failure.get());
        return;
      }
      if (words.size() > 5) {
        model.foundSpark(component.name(), words.get(5));
      }
      serving.add(component.name(), request);
      openPorts();
      request.write("answered", "");
      request.answer("serve");
      if (!again) {
        countStart();
      }
    }
  }

  /** Opens the ports of those that serve by now. */
  private void openPorts() {
    for (var name : serving.names()) {
      var component = model.server(name);
      if (component.serves() && !serving.isListening(name)) {
        try {
          var port = new ComponentPort(component, new Cluster(model, clock, site.zone()));
          serving.listens(name, port::close);
        } catch (IOException e) {
          // Somebody else has it: the component can't live without.
          serving.kill(name);
        }
      }
    }
  }

  @Override
  protected void look() {
    openPorts();
    model.doomed().forEach(serving::kill);
    faults.ends().ifPresent(this::endByFault);
    startDue(model.now(), name -> installation.start(OpenmldbLayout.place(name), false));
  }

  private void endByFault(Component component) {
    serving.kill(component.name());
    faults.comesBack(component).ifPresent(at -> startLater(component.name(), at));
  }
}
