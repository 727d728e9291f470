package dev.upg.clusters.pegasus.shell;

import dev.upg.clusters.pegasus.model.Leader;
import dev.upg.clusters.pegasus.model.MetaLevel;
import dev.upg.clusters.pegasus.shell.MetaLink.NoLeader;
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
  boolean run(Options options, MetaLink metas, Console console) throws NoLeader, InterruptedException {
    if (!sets) {
      console.line("current meta level is fl_"
          + metas.require(Query.CONTROL, "get meta level got error ", Leader::level).word());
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
    var old = metas.require(Query.CONTROL, "control meta level got error ",
        leader -> metas.model().setLevel(leader, level.get()));
    console.line("control meta level ok, the old level is fl_" + old.word());
    return true;
  }
}
