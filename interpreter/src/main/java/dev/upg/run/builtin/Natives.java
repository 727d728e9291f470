package dev.upg.run.builtin;

import dev.upg.run.eval.NativeFunction;

import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;

/** All native functions by qualified name; a test holds them against the library's declarations. */
public final class Natives {
  private Natives() {}

  public static Map<String, NativeFunction> all() {
    var all = new TreeMap<String, NativeFunction>();
    CoreNatives.addTo(all);
    TextNatives.addTo(all);
    ListNatives.addTo(all);
    JsonNatives.addTo(all);
    SecretNatives.addTo(all);
    TableNatives.addTo(all);
    PackageNatives.addTo(all);
    FileNatives.addTo(all);
    CertificateNatives.addTo(all);
    NoteNatives.addTo(all);
    PlanNatives.addTo(all);
    HostTableNative.addTo(all);
    InventoryNatives.addTo(all);
    HttpNatives.addTo(all);
    DolphindbNatives.addTo(all);
    PegasusNatives.addTo(all);
    return Collections.unmodifiableMap(all);
  }
}
