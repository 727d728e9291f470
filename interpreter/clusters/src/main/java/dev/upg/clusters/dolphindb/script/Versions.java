package dev.upg.clusters.dolphindb.script;

import dev.upg.language.value.Version;
import java.util.Map;

/** What a server version supports. */
public final class Versions {
  /** The first version known to have each function that the oldest modeled release may lack. The DolphinDB page has the sources. */
  private static final Map<String, String> FUNCTIONS = Map.of("triggerNodeReport", "2.00.8", "getLoadedPlugins",
      "3.00.2", "getDatanodeRestartInterval", "3.00.5", "setDatanodeRestartInterval", "3.00.5", "isNodeInitialized",
      "3.00.5", "getBackupStatus", "2.00.8");

  private Versions() {}

  /** Returns false if this version isn't known to have the function. */
  public static boolean has(String version, String function) {
    return !FUNCTIONS.containsKey(function) || atLeast(version, FUNCTIONS.get(function));
  }

  /** Compares part by part, and ignores a date after the number. */
  public static boolean atLeast(String version, String least) {
    return Version.parse(version.split(" ", 2)[0]).compareTo(Version.parse(least)) >= 0;
  }
}
