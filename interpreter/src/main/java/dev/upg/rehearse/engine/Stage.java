package dev.upg.rehearse.engine;

import dev.upg.inventory.InventoryReader;
import dev.upg.language.diagnostic.Diagnostics;
import dev.upg.practice.ClusterControl;
import dev.upg.practice.PracticeCluster;
import dev.upg.practice.PracticeException;
import dev.upg.practice.PracticeOptions;
import dev.upg.rehearse.RehearsalRequest;
import dev.upg.rehearse.RehearsalRequest.Playbook;
import dev.upg.rehearse.inject.KillSwitch;
import dev.upg.run.bind.Binder;
import dev.upg.run.bind.Bound;
import dev.upg.run.clock.Clock;
import dev.upg.run.journal.FolderStore;
import dev.upg.run.journal.Journal;
import dev.upg.run.journal.RunStore;
import dev.upg.run.session.RolledBack;
import dev.upg.run.session.ThisMachine;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.UnaryOperator;

/** A running practice cluster with its clock. Each worker has one, and resets or replaces it between trials. */
final class Stage implements AutoCloseable {
  final PracticeCluster cluster;
  final ClusterControl control;
  final boolean isModel;
  final Clock clock;
  final RunStore store;
  final ThisMachine thisMachine;
  final UnaryOperator<Journal> journals;
  final KillSwitch cancellation;
  final Activity activity;
  final List<BoundPlaybook> setup = new ArrayList<>();
  final BoundPlaybook rehearsed;

  /** A playbook with the nodes and parameters of this cluster. */
  record BoundPlaybook(Playbook source, Bound bound) {}

  Stage(RehearsalRequest request, KillSwitch cancellation, Activity activity, UnaryOperator<Journal> journals)
      throws IOException {
    this.journals = journals;
    this.cancellation = cancellation;
    this.activity = activity;
    thisMachine = new ThisMachine(request.local());
    isModel = request.database().isModel();
    clock = isModel ? Clock.leaping() : Clock.system();
    // Virtual time must not race ahead while no run is active.
    clock.atWork(1);
    try {
      cluster = request.database()
          .plan(new PracticeOptions(clock, request.faults(), request.shape(), true)).start();
    } catch (IllegalArgumentException e) {
      throw new PracticeException(e.getMessage(), "See `upg rehearse --help`.");
    }
    try {
      control = cluster.control();
      store = request.store().orElse(new FolderStore(control.scratch()));
      for (var playbook : request.setup()) {
        setup.add(bind(playbook, settings(playbook)));
      }
      rehearsed = bind(request.playbook(), settings(request.playbook()));
    } catch (IOException | RuntimeException e) {
      close();
      throw e;
    }
  }

  private Map<String, Object> settings(Playbook playbook) {
    var settings = new LinkedHashMap<String, Object>(cluster.parameters());
    settings.keySet().retainAll(playbook.program().declaredParameters().keySet());
    settings.putAll(playbook.settings());
    return settings;
  }

  /** Binds a playbook's rollback for some nodes, as {@code upg rollback} does. */
  BoundPlaybook rollback(Playbook of, List<String> nodes, Map<String, String> recorded) throws IOException {
    var named = of.rollback().orElseThrow();
    var settings = RolledBack.inherited(settings(of), named.program());
    settings.putAll(recorded);
    settings.keySet().retainAll(named.program().declaredParameters().keySet());
    return bind(new Playbook(named.program(), named.file(), settings, nodes, of.groups(), Optional.empty()), settings);
  }

  private BoundPlaybook bind(Playbook playbook, Map<String, Object> settings) throws IOException {
    var diagnostics = new Diagnostics();
    var inventory = InventoryReader.read(cluster.inventory(), diagnostics);
    var result = Binder
        .bind(playbook.program(), inventory, playbook.groups(), settings, playbook.limit(), 0, diagnostics)
        .orElseThrow(() -> new PracticeException(diagnostics.sorted()));
    for (var node : new TreeMap<>(result.addresses()).entrySet()) {
      if (control.hosts().stream().noneMatch(host -> host.isAt(node.getValue()))) {
        throw new PracticeException("`" + node.getKey() + "` doesn't point to a practice host",
            "Remove `ansible_host`, `ansible_port` and `ansible_connection` from `variables` in cluster.yml.");
      }
    }
    return new BoundPlaybook(playbook, result);
  }

  @Override
  public void close() {
    cluster.close();
  }
}
