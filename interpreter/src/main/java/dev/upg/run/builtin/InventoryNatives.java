package dev.upg.run.builtin;

import dev.upg.language.value.Value;
import dev.upg.run.bind.InventoryGroups;
import dev.upg.run.eval.NativeCall;
import dev.upg.run.eval.NativeFunction;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Set;

/** Lets the module {@code machine} read the inventory's groups. The library's declarations have the contracts. */
final class InventoryNatives {
  private InventoryNatives() {}

  static void addTo(Map<String, NativeFunction> natives) {
    natives.put("machine._groups",
        call -> new Value.Items(call.inventoryGroups().groups().stream().map(InventoryNatives::group).toList()));
    natives.put("machine._entries", InventoryNatives::entries);
    natives.put("machine.shares_address", call -> Value
        .bool(call.endpoint(call.address(call.node(0))).equals(call.endpoint(call.address(call.node(1))))));
  }

  private static Value group(InventoryGroups.Group group) {
    var fields = new LinkedHashMap<String, Value>();
    fields.put("name", Value.text(group.name()));
    fields.put("relation", Value.text(group.relation().name().toLowerCase(Locale.ROOT)));
    return new Value.Fields("_Group", fields);
  }

  private static Value entries(NativeCall call) throws InterruptedException {
    var inventory = call.inventoryGroups();
    var node = call.node(1);
    var ownName = inventory.entryNames().get(node.name());
    var runNames = Set.copyOf(inventory.entryNames().values());
    var own = call.endpoint(call.address(node));
    var listed = inventory.groups().stream().filter(group -> group.name().equals(call.text(0)))
        .flatMap(group -> group.entries().stream()).toList();
    var found = new ArrayList<Value>();
    for (var entry : listed) {
      if (entry.name().equals(ownName)) {
        found.add(entry(entry.name(), own.host(), "node"));
      } else if (!runNames.contains(entry.name())) {
        var other = call.endpoint(entry.address());
        if (other.port() == own.port()) {
          found.add(entry(entry.name(), other.host(), other.equals(own) ? "address" : "port"));
        }
      }
    }
    return new Value.Items(found);
  }

  private static Value entry(String name, String host, String shares) {
    var fields = new LinkedHashMap<String, Value>();
    fields.put("name", Value.text(name));
    fields.put("host", Value.text(host));
    fields.put("shares", Value.text(shares));
    return new Value.Fields("_Entry", fields);
  }
}
