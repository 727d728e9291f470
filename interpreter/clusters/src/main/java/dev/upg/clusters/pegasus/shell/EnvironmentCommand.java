package dev.upg.clusters.pegasus.shell;

import dev.upg.clusters.pegasus.model.PegasusModel;
import java.util.List;

/** {@code get_app_envs} and {@code set_app_envs}, of the table that {@code use} named. */
final class EnvironmentCommand extends ShellCommand {
  private final boolean sets;

  EnvironmentCommand(boolean sets) {
    super(sets ? "set_app_envs" : "get_app_envs", sets ? List.of() : List.of("j=json"),
        sets ? "<key> <value> [key value...]" : "[-j|--json]");
    this.sets = sets;
  }

  @Override
  boolean run(Options options, MetaLink metas, Console console) throws InterruptedException {
    if (sets && (options.operands().isEmpty() || options.operands().size() % 2 > 0)) {
      return false;
    }
    var found = metas.ask(Query.CONTROL, leader -> metas.model().cluster().table(console.table));
    if (found.isEmpty() || found.get().isEmpty()) {
      var why = found.isEmpty() ? metas.error(Query.CONTROL) : PegasusModel.NOT_FOUND;
      console.errorLine((sets ? "set app envs" : "get app envs") + " failed with error " + why + "!");
      return true;
    }
    var model = metas.model();
    int id = found.get().get().id();
    synchronized (model) {
      if (sets) {
        for (var i = 0; i < options.operands().size(); i += 2) {
          model.environments().set(id, options.operands().get(i), options.operands().get(i + 1), model.now());
        }
        console.line("set app envs succeed");
      } else if (options.has('j') && model.environments().of(id).isEmpty()) {
        console.line("{}");
      } else {
        var report = new Report();
        var values = report.values("app_envs");
        model.environments().of(id).forEach(values::put);
        console.print(report, options);
      }
    }
    return true;
  }
}
