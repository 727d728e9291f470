package dev.upg.cli.options;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** {@code --group}. */
public final class GroupOption {
  private final Map<String, List<String>> groups = new LinkedHashMap<>();

  // picocli sets it.
  @SuppressWarnings("NullAway.Init")
  @Spec(Spec.Target.MIXEE)
  private CommandSpec spec;

  /** @param all the values so far; picocli calls this for each one */
  @Option(names = "--group", paramLabel = "NAME=GROUP", description = "Use the inventory's GROUP, or several with commas, as the playbook's group NAME; may be repeated.")
  void read(List<String> all) {
    groups.clear();
    for (var text : all) {
      if (!text.matches("[^=\\s]+=[^,\\s]+(, ?[^,\\s]+)*+")) {
        throw new ParameterException(spec.commandLine(), "`--group` expects NAME=GROUP, found `" + text + "`");
      }
      var name = text.substring(0, text.indexOf('='));
      if (groups.put(name, List.of(text.substring(name.length() + 1).split(", ?"))) != null) {
        throw new ParameterException(spec.commandLine(),
            "`--group " + name + "=…` is given twice; for several groups, write `--group " + name + "=ONE,OTHER`");
      }
    }
  }

  /** By the playbook's name, the inventory's groups. */
  public Map<String, List<String>> groups() {
    return groups;
  }
}
