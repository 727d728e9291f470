package dev.upg.inventory;

import dev.upg.inventory.jinja.Jinja;
import dev.upg.inventory.jinja.Python;
import dev.upg.inventory.jinja.TemplateFailure;
import dev.upg.inventory.jinja.Undefined;
import dev.upg.inventory.vault.VaultFailure;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Evaluates the templates in an inventory's variables. What is made from an encrypted value is a secret, too. */
final class Templates {
  /** A variable's value, as in {@link Variable}. */
  record Result(Optional<Object> value, Set<String> sources) {}

  /** Ends an evaluation that may not decrypt, because that can prompt for a password. */
  private static final class NeedsVault extends RuntimeException {}

  private record Use(String node, Template template) {}

  private static final int MAX_DEPTH = 40;
  private static final Pattern FACT = Pattern.compile(
      "ansible_(?!(host|port|user|password|connection|timeout|private_key_file|(ssh|become|sudo).*|.*_interpreter)$).*");
  private static final Set<String> OF_A_PLAY = Set.of("omit", "vars", "item", "play_hosts", "role_path", "role_name",
      "inventory_dir",
      "inventory_file", "playbook_dir");

  private final Map<String, Map<String, Setting>> nodes;
  private final BiFunction<String, String, Optional<Object>> special;
  private final Function<String, Optional<Object>> configured;
  private final Function<String, Optional<String>> environment;
  private final Map<List<String>, Result> results = new HashMap<>();
  private @Nullable Jinja jinja;

  /**
   * Evaluates nothing yet.
   *
   * @param nodes the variables of each node
   * @param special by node and name, a variable that Ansible defines, such as {@code groups}
   * @param configured what Ansible's settings have for a connection variable
   */
  Templates(Map<String, Map<String, Setting>> nodes, BiFunction<String, String, Optional<Object>> special,
      Function<String, Optional<Object>> configured, Function<String, Optional<String>> environment) {
    this.configured = configured;
    this.nodes = nodes;
    this.special = special;
    this.environment = environment;
  }

  synchronized Result result(String node, Setting setting) {
    return results.computeIfAbsent(List.of(node, setting.name()), any -> {
      var evaluation = new Evaluation(false);
      return new Result(setting.usable().map(value -> evaluation.resolve(node, value)), evaluation.sources);
    });
  }

  private synchronized Object decrypt(Use use) throws VaultFailure {
    try {
      return Objects.requireNonNullElse(plain(new Evaluation(true).render(use)), "");
    } catch (TemplateFailure e) {
      throw new VaultFailure("its template " + (use.template.isSecret() ? "can't be evaluated" : e.getMessage()));
    }
  }

  private static @Nullable Object plain(Object rendered) {
    return Values.mapLeaves(rendered,
        leaf -> Optional.of(Python.defined(leaf)).filter(value -> !value.equals(Python.NONE)).orElse(null));
  }

  private Jinja jinja() {
    if (jinja == null) {
      jinja = new Jinja();
    }
    return jinja;
  }

  private Map<String, Setting> settings(String node) {
    return nodes.getOrDefault(node, Map.of());
  }

  /** The work for one variable. */
  private final class Evaluation {
    private final boolean decrypts;
    private final Set<String> sources = new HashSet<>();
    private final Set<Use> open = new HashSet<>();
    private final Map<Use, Object> rendered = new HashMap<>();

    Evaluation(boolean decrypts) {
      this.decrypts = decrypts;
    }

    @Nullable
    Object resolve(String node, Object value) {
      return Values.mapLeaves(value,
          leaf -> leaf instanceof Template template ? value(new Use(node, template)).orElse(null) : leaf);
    }

    /** A plain reference keeps the other variable's spelling and secrets as they are. */
    private Optional<Object> value(Use use) {
      var reference = use.template.reference();
      var target = reference.map(settings(use.node)::get);
      try {
        reference.ifPresent(sources::add);
        return target.isPresent()
            ? inside(use, () -> target.get().usable().map(value -> resolve(use.node, value)))
            : Optional.ofNullable(plain(render(use)));
      } catch (NeedsVault e) {
        return Optional.of(new Vaulted(() -> decrypt(use)));
      } catch (TemplateFailure e) {
        return Optional.of(new Unevaluated("its template " + e.getMessage(), reference));
      } catch (StackOverflowError e) {
        // A map that contains itself through a template is endless, and so is all of `hostvars`.
        return Optional.of(new Unevaluated("its template refers to itself, or is nested too deeply", Optional.empty()));
      }
    }

    private <T> T inside(Use use, Supplier<T> work) {
      if (open.size() > MAX_DEPTH || !open.add(use)) {
        throw new TemplateFailure("refers to itself, or is nested too deeply");
      }
      try {
        return work.get();
      } finally {
        open.remove(use);
      }
    }

    private Object render(Use use) {
      if (use.template.isSecret() && !decrypts) {
        throw new NeedsVault();
      }
      var value = rendered.get(use);
      if (value == null) {
        var variables = new Jinja.Variables(name -> lookUp(use.node, name), name -> {
          sources.add(name);
          return environment.apply(name);
        });
        value = inside(use, () -> use.template.reference().map(variables.values())
            .orElseGet(() -> Undefined.ifMissing(() -> jinja().render(use.template.text(), variables))));
        rendered.put(use, value);
      }
      return value;
    }

    private Object lookUp(String node, String name) {
      return name.equals("hostvars")
          ? new LazyMap(nodes.keySet(), other -> Optional.ofNullable(nodes.get(other))
              .map(all -> new LazyMap(all.keySet(), key -> variable(other, key))))
          : variable(node, name).or(() -> ofConnection(node, name)).orElse(new Undefined(name));
    }

    /** A task has its own connection's values under both their names, wherever they come from. {@code hostvars} doesn't. */
    private Optional<Object> ofConnection(String node, String name) {
      return Optional.of(name).filter(any -> name.matches("ansible_(ssh_)?(host|port|user|private_key_file)"))
          .flatMap(any -> variable(node,
              name.contains("_ssh_") ? name.replace("_ssh_", "_") : name.replaceFirst("_", "_ssh_")))
          .or(() -> configured.apply(name).map(value -> forJinja(node, value)))
          .or(() -> Optional.ofNullable(
              Map.of("ansible_host", node, "ansible_ssh_host", node, "ansible_connection", "ssh").get(name)));
    }

    /** A fact isn't undefined in Ansible, so no {@code default} may stand in for it. */
    private Optional<Object> variable(String node, String name) {
      sources.add(name);
      var found = special.apply(node, name).or(() -> Optional.ofNullable(settings(node).get(name))
          .map(setting -> forJinja(node, setting.usable().orElse(null))));
      if (found.isEmpty() && (FACT.matcher(name).matches() || OF_A_PLAY.contains(name))) {
        throw new TemplateFailure("needs `" + name + "`, a fact or a variable that only Ansible has");
      }
      return found;
    }

    private Object forJinja(String node, @Nullable Object value) {
      return value == null ? Python.NONE : switch (value) {
        case Template template -> render(new Use(node, template));
        case Numeral numeral -> numeral.value();
        case Unevaluated unusable -> throw new TemplateFailure("needs an unusable value: " + unusable.why());
        case Vaulted secret -> forJinja(node, decrypted(secret));
        case List<?> list -> list.stream().map(item -> forJinja(node, item)).toList();
        case Map<?, ?> map -> new LazyMap(map.keySet(), key -> {
          sources.add(key);
          return Optional.of(key).filter(map::containsKey).map(any -> forJinja(node, map.get(key)));
        });
        default -> value;
      };
    }

    private Object decrypted(Vaulted secret) {
      if (!decrypts) {
        throw new NeedsVault();
      }
      try {
        return secret.open();
      } catch (VaultFailure e) {
        throw new TemplateFailure("needs an encrypted value: " + e.getMessage());
      }
    }
  }
}
