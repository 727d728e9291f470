package dev.upg.clusters.pegasus.shell;

import dev.upg.clusters.pegasus.model.MetaLevel;
import java.util.List;
import java.util.Map;

/** {@code get_meta_level} and {@code set_meta_level}. */
final class LevelCommand extends ShellCommand {
  private final boolean sets;

  LevelCommand(boolean sets) {
    super(sets ? "set_meta_level" : "get_meta_level", "", sets ? "<stopped|blind|freezed|steady|lively>" : "");
    this.sets = sets;
  }

  /** These two don't read options. */
  @Override
  Options parse(List<String> arguments) {
    return new Options(Map.of(), arguments);
  }

  @Override
  boolean run(Options options, MetaLink metas, Console console) throws InterruptedException {
    if (!sets) {
      console.out(metas.answer(Query.CONTROL, leader -> "current meta level is fl_" + leader.level().word() + "\n",
          "get meta level got error "));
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
    console.out(metas.answer(Query.CONTROL, leader -> {
      var old = metas.model().setLevel(leader, level.get());
      return "control meta level ok, the old level is fl_" + old.word() + "\n";
    }, "control meta level got error "));
    return true;
  }
}
