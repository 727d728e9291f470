package dev.upg.run.bind;

import dev.upg.inventory.Inventory;
import dev.upg.language.check.CheckedProgram;
import dev.upg.language.diagnostic.Code;
import dev.upg.language.diagnostic.Diagnostic;
import dev.upg.language.diagnostic.Diagnostics;
import dev.upg.language.diagnostic.Spelling;
import dev.upg.language.tree.Docs;
import dev.upg.language.type.Type;
import dev.upg.language.value.Value;
import dev.upg.transport.host.SudoPasswords;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Checks an inventory and parameter values against what a playbook declares, and reports all that is wrong at once. */
public final class Binder {
  private Binder() {}

  /**
   * @param inventory empty when none was given
   * @param settings parameter values by name: text from the command line, or what a file holds (String, Boolean, Long, Double, List, Map, null)
   * @param limit patterns of the nodes that loops are limited to; empty: all
   */
  public static Optional<Bound> bind(CheckedProgram program, Optional<Inventory> inventory,
      Map<String, Object> settings, List<String> limit, Diagnostics diagnostics) {
    return bind(program, inventory, Map.of(), settings, limit, 0, diagnostics);
  }

  /**
   * @param mapped of {@code --group}: by the playbook's name, the inventory's groups
   * @param missing how many nodes a group may lack, and {@code limit} may name in vain: those that a run has given up, or any for an abort
   */
  public static Optional<Bound> bind(CheckedProgram program, Optional<Inventory> inventory,
      Map<String, List<String>> mapped,
      Map<String, Object> settings, List<String> limit, int missing, Diagnostics diagnostics) {
    var parameters = parameters(program, settings, diagnostics);
    if (inventory.isEmpty() && program.groups().values().stream().anyMatch(group -> group.declaration().min() > 0)) {
      var first = program.groups().values().iterator().next();
      diagnostics.add(Diagnostic.error(Code.NO_INVENTORY, "This playbook needs an inventory", first.span(),
          "needs the nodes of this group").help("Pass one with `-i FILE`, or try the playbook with `--practice`."));
      return Optional.empty();
    }
    GroupFinder.checkNames(program, mapped.keySet(), diagnostics);
    var nodes = inventory.map(given -> GroupBinder.bind(program, given, mapped, true, missing, diagnostics));
    var groups = nodes.map(Bound::groups).orElse(Map.of());
    var addresses = nodes.map(Bound::addresses).orElse(Map.of());
    var limited = limit(limit, inventory, groups, missing > 0, diagnostics);
    return diagnostics.hasErrors()
        ? Optional.empty()
        : Optional.of(new Bound(program, parameters, groups, addresses,
            nodes.map(Bound::inventory).orElse(InventoryGroups.NONE), limited,
            nodes.map(Bound::sudo).orElseGet(() -> new SudoPasswords(Map.of()))));
  }

  /** The nodes that {@code --limit} selects; empty without one. */
  public static Optional<Set<String>> limit(List<String> limit, Optional<Inventory> inventory,
      Map<String, List<Value.NodeRef>> groups,
      boolean mayBeGone, Diagnostics diagnostics) {
    return Optional.of(limit).filter(patterns -> !patterns.isEmpty())
        .map(patterns -> new Limit(inventory, groups, mayBeGone, diagnostics).select(patterns));
  }

  /**
   * The nodes of each group that a playbook declares; errors where the inventory doesn't fit. What is encrypted stays closed, and counts
   * as fitting.
   */
  public static Bound nodesOnly(CheckedProgram program, Inventory inventory, Map<String, List<String>> mapped,
      Diagnostics diagnostics) {
    return GroupBinder.bind(program, inventory, mapped, false, 0, diagnostics);
  }

  private static Map<String, Value> parameters(CheckedProgram program, Map<String, Object> settings,
      Diagnostics diagnostics) {
    var declared = program.declaredParameters();
    var listed = declared.values().stream().filter(one -> Docs.isListed(one.doc()) || settings.containsKey(one.name()))
        .map(CheckedProgram.Parameter::name).toList();
    var values = new HashMap<String, Value>();
    settings.forEach((name, given) -> {
      if (name.startsWith(Acceptances.PREFIX)) {
        var code = name.substring(Acceptances.PREFIX.length());
        var reason = given instanceof String text ? text.strip().replaceAll("\\s+", " ") : "";
        if (reason.isEmpty() || !code.matches("[\\w-]+")) {
          diagnostics
              .add(Diagnostic.error(Code.BAD_PARAMETER, "`--accept " + code + "`: expected one code, and a reason")
                  .help("Write `--accept 'CODE=why it is safe'` for each code. The reason goes into the report."));
        }
        values.put(name, Value.text(reason));
        return;
      }
      var parameter = declared.get(name);
      if (parameter == null) {
        diagnostics.add(unknown(name, listed, declared.isEmpty()));
        return;
      }
      try {
        values.put(name, TypedValue.of(Optional.ofNullable(given), parameter.type()));
      } catch (TypedValue.NotOfType e) {
        var shown = SecretVariables.holdsSecret(parameter.type()) ? "<hidden>" : String.valueOf(given);
        diagnostics
            .add(Diagnostic.error(Code.BAD_PARAMETER, "Invalid value `" + shown + "` for the parameter `" + name + "`",
                parameter.span(), "declared as `" + parameter.type() + "`").note(e.getMessage()));
      }
    });
    for (var parameter : declared.values()) {
      if (parameter.defaultValue().isEmpty() && !settings.containsKey(parameter.name())) {
        diagnostics.add(Diagnostic.error(Code.MISSING_PARAMETER, "The parameter `" + parameter.name()
            + "` needs a value", parameter.span(), "declared as `" + parameter.type() + "`, with no default")
            .help((SecretVariables.holdsSecret(parameter.type())
                ? "Put `" + parameter.name()
                    + ": …` in a file that only you can read, and pass it with `--set-file FILE`."
                : "Set it with `--set " + parameter.name() + "=…`.")
                + (parameter.doc().isBlank() ? "" : " Description: " + parameter.doc().strip())));
      }
    }
    return values;
  }

  private static Diagnostic unknown(String name, List<String> listed, boolean hasNone) {
    var title = "This playbook has no parameter `" + name + "`";
    var prefixed = PrefixedSettings.endingIn(name, listed);
    if (!prefixed.isEmpty()) {
      return Diagnostic.error(Code.UNKNOWN_PARAMETER, title)
          .help("Add the prefix of the one that you mean: " + String.join(", ", quoted(prefixed)) + ".");
    }
    return Diagnostic
        .error(Code.UNKNOWN_PARAMETER,
            title + Spelling.nearest(name, listed).map(found -> "; did you mean `" + found + "`?").orElse(""))
        .note(listed.isEmpty()
            ? hasNone ? "It has no parameters." : "It has only internal parameters."
            : "Available parameters: " + String.join(", ", quoted(listed)) + ".");
  }

  private static List<String> quoted(List<String> names) {
    return names.stream().map(name -> "`" + name + "`").toList();
  }

  /** The value of a node's variable that was discovered as this text; empty if it isn't one of that type. */
  public static Optional<Value> discovered(String text, Type type) {
    try {
      return SecretVariables.holdsSecret(type) ? Optional.empty() : Optional.of(TypedValue.of(text, type));
    } catch (TypedValue.NotOfType e) {
      return Optional.empty();
    }
  }
}
