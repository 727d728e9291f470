package dev.upg.run.bind;

import dev.upg.language.check.CheckedProgram;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The parameters of a set with a prefix, such as {@code etcd.password}. */
public final class PrefixedSettings {
  private PrefixedSettings() {}

  /** A file may have them as a mapping under the prefix. Returns its values by the parameters' whole names. */
  public static Map<String, Object> flattened(Map<String, Object> file, CheckedProgram program) {
    var declared = program.declaredParameters().keySet();
    var settings = new LinkedHashMap<String, Object>();
    file.forEach((name, value) -> {
      boolean isPrefix = !declared.contains(name) && declared.stream().anyMatch(one -> one.startsWith(name + "."));
      if (isPrefix && value instanceof Map<?, ?> fields) {
        fields.forEach((field, own) -> settings.put(name + "." + field, own));
      } else {
        settings.put(name, value);
      }
    });
    return settings;
  }

  /** Those of the parameters that have this name after their prefix. */
  static List<String> endingIn(String name, List<String> parameters) {
    return parameters.stream().filter(one -> one.endsWith("." + name)).toList();
  }
}
