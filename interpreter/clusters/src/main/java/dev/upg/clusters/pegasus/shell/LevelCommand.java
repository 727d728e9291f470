package dev.upg.clusters.pegasus.shell;

import dev.upg.clusters.pegasus.model.MetaLevel;
import java.util.List;
import java.util.Map;

/** {@code get_meta_level} and {@code set_meta_level}. */
final class LevelCommand extends ShellCommand {
  private final boolean sets;

  LevelCommand(boolean sets) {
    super(sets ? "set_meta_level" : "get_meta_level", List.of(), sets ? "<stopped|blind|freezed|steady|lively>" : "");
    this.sets = sets;
  }

  /** These two don't read options. */
  @Override
  Options parse(List<String> arguments) {
    return new Options(Map.of(), arguments, "");
  }

  @Override
  boolean run(Options options, MetaLink metas, Console console) throws InterruptedException {
    if (!sets) {
      var level = metas.ask(ClusterInfoCommand.PATIENCE, leader -> leader.level().word());
      console.line(level.map(word -> "current meta level is fl_" + word)
          .orElseGet(() -> "get meta level got error " + Failures.ofControl(metas)));
      return true;
    }
    var arguments = options.operands();
    if (arguments.isEmpty()) {
      return false;
    }
    var level = MetaLevel.parse(arguments.getFirst());
    if (level.isEmpty()) {
      console.errorLine("parse " + arguments.getFirst() + " as meta function level failed");
      return false;
    }
    var old = metas.ask(ClusterInfoCommand.PATIENCE, leader -> metas.model().setLevel(leader, level.get()).word());
    console.line(old.map(word -> "control meta level ok, the old level is fl_" + word)
        .orElseGet(() -> "control meta level got error " + Failures.ofControl(metas)));
    return true;
  }
}
