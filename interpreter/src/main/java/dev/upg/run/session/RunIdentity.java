package dev.upg.run.session;

import dev.upg.language.check.CheckedModule;
import dev.upg.language.library.Library;
import dev.upg.language.source.Span;
import dev.upg.language.value.Value;
import dev.upg.run.bind.Acceptances;
import dev.upg.run.bind.Bound;
import dev.upg.run.journal.Entry;
import dev.upg.run.journal.Sources;
import dev.upg.run.state.Results;
import dev.upg.transport.host.HostAddress;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** What a run is of: a process that goes on with it has to have the same. No secrets. */
public final class RunIdentity {
  private static final int DIGITS = 16;
  /** Before the name of a file. */
  static final String FILE = "file ";
  private static final String NODE = "node ";
  /** Earlier releases didn't record it. */
  private static final String SUDO = "the sudo user";

  private RunIdentity() {}

  /** Names of things, and what they are or the beginning of their SHA-256. */
  static Map<String, String> of(Bound bound) {
    var identity = new LinkedHashMap<String, String>();
    files(bound).forEach((name, text) -> identity.put(FILE + name, digest(text)));
    new TreeMap<>(bound.parameters()).forEach((name, value) -> identity.put("parameter " + name, shown(value)));
    bound.groups().forEach((group, nodes) -> {
      identity.put("group " + group, String.join(" ", nodes.stream().map(Value.NodeRef::name).toList()));
      nodes.forEach(node -> identity.put(NODE + node.name(), shown(node, bound.address(node))));
    });
    identity.put(SUDO,
        String.join(", ", bound.nodes().map(node -> node.become().orElse("none")).distinct().sorted().toList()));
    identity.put("limit", bound.limit().map(limit -> String.join(" ", new TreeSet<>(limit))).orElse("none"));
    return identity;
  }

  /** By name, the text of everything that is run: the user's files, and those of the library that they use. */
  public static Map<String, String> files(Bound bound) {
    return files(bound.program().module());
  }

  public static Map<String, String> files(CheckedModule playbook) {
    var files = new TreeMap<String, String>();
    Consumer<Span> add = part -> {
      files.put(part.file().name(), part.file().text());
      part.file().scripts().values().forEach(script -> files.put(script.name(), script.text()));
    };
    for (var module : playbook.reachableModules()) {
      add.accept(module.unit().span());
      // A part of a library module may have only imports, types or re-exports.
      module.unit().uses().forEach(use -> add.accept(use.span()));
      module.unit().declarations().forEach(declaration -> add.accept(declaration.span()));
    }
    return files;
  }

  /** One sentence for each thing that differs from what the run began with; {@link NodeChanges} has those for nodes. */
  static List<String> differences(Map<String, String> before, Sources sources, Bound bound) {
    var now = of(bound);
    var files = files(bound);
    var names = changed(before, now);
    names.removeIf(
        name -> name.equals(SUDO) && !before.containsKey(SUDO) || name.startsWith("parameter " + Acceptances.PREFIX));
    return names.stream().filter(name -> !name.startsWith(NODE)).map(name -> {
      if (!before.containsKey(name)) {
        return name + " is new";
      }
      if (!now.containsKey(name)) {
        return name + " was removed" + (name.startsWith("parameter ") ? "; it was `" + before.get(name) + "`" : "");
      }
      if (name.startsWith(FILE)) {
        var file = name.substring(FILE.length());
        return name + " changed" + sources.difference(file, files.get(file)).map(line -> ": " + line).orElse("");
      }
      return name + " was `" + before.get(name) + "`, is now `" + now.get(name) + "`";
    }).toList();
  }

  /** The names of the files that are new, changed or gone. */
  static List<String> changedFiles(Map<String, String> before, Bound bound) {
    return changed(before, of(bound)).stream().filter(name -> name.startsWith(FILE))
        .map(name -> name.substring(FILE.length())).toList();
  }

  /** The names of what is new, changed or gone. */
  private static Set<String> changed(Map<String, String> before, Map<String, String> now) {
    var names = new LinkedHashSet<>(before.keySet());
    names.addAll(now.keySet());
    names.removeIf(name -> Objects.equals(before.get(name), now.get(name)));
    return names;
  }

  static String shown(Value.NodeRef node, HostAddress address) {
    var variables = new TreeMap<String, String>();
    node.variables().forEach((name, variable) -> variables.put(name, shown(variable)));
    return address(address) + " " + variables;
  }

  private static String shown(Value value) {
    return switch (value) {
      case Value.Secret secret -> "<hidden>";
      case Value.Items(var items) -> items.stream().map(RunIdentity::shown).toList().toString();
      default -> value.show();
    };
  }

  /** As the inventory says it. */
  static String address(HostAddress address) {
    return address.host() + address.port().map(port -> ":" + port).orElse("");
  }

  /** The address that a node had when the run with this identity began. */
  static Optional<String> address(Map<String, String> identity, String node) {
    return node(identity, node).map(shown -> shown.substring(0, shown.indexOf(" {")));
  }

  /** The same with its variables. */
  static Optional<String> node(Map<String, String> identity, String node) {
    return Optional.ofNullable(identity.get(NODE + node));
  }

  /** As the inventory says them. */
  static String variables(Map<String, String> identity, String node) {
    return identity.get(NODE + node).substring(identity.get(NODE + node).indexOf(" {") + 1);
  }

  /** Whether both have the same limit, and the same addresses in each group, in any order. */
  static boolean hasSameMachines(Map<String, String> one, Map<String, String> other) {
    return Objects.equals(one.get("limit"), other.get("limit")) && machines(one).equals(machines(other));
  }

  private static Map<String, List<String>> machines(Map<String, String> identity) {
    var machines = new TreeMap<String, List<String>>();
    Entry.Opened.under("group ", identity).forEach((group, names) -> machines.put(group,
        Stream.of(names.split(" ", -1)).flatMap(name -> address(identity, name).stream()).sorted().toList()));
    return machines;
  }

  /** The names of all nodes. */
  static List<String> nodes(Map<String, String> identity) {
    return List.copyOf(Entry.Opened.under(NODE, identity).keySet());
  }

  public static boolean isOfLibrary(String file) {
    return file.startsWith(Library.PREFIX);
  }

  static String digest(String text) {
    return digest(text.getBytes(StandardCharsets.UTF_8)).substring(0, DIGITS);
  }

  /** The SHA-256, in hexadecimal digits. */
  public static String digest(byte[] bytes) {
    return Results.sha256(bytes);
  }
}
