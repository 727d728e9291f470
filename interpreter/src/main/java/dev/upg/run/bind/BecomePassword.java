package dev.upg.run.bind;

import dev.upg.inventory.InventoryNode;
import dev.upg.inventory.Variable;
import dev.upg.language.type.Type;
import dev.upg.language.value.Value;
import dev.upg.transport.host.HostFailure;
import dev.upg.transport.host.SudoPasswords;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/** A node's {@code ansible_become_password}. It is decrypted, and its errors are reported, only when sudo asks for it. */
final class BecomePassword {
  /** The strongest first, as in Ansible. */
  private static final List<String> NAMES = List.of("ansible_sudo_password", "ansible_sudo_pass", "ansible_become_pass",
      "ansible_become_password");

  private BecomePassword() {}

  static Optional<SudoPasswords.Given> of(InventoryNode node) {
    var set = NAMES.stream().map(node.variables()::get).filter(Objects::nonNull)
        .filter(variable -> variable.value().isPresent()).findFirst();
    if (set.isEmpty() && node.closed().isEmpty()) {
      return Optional.empty();
    }
    var plain = set.flatMap(Variable::value).filter(value -> value instanceof String || value instanceof Long)
        .map(value -> withoutNewline(value.toString()));
    return Optional.of(new SudoPasswords.Given(() -> read(node, set), set.isPresent(), plain));
  }

  private static Optional<String> read(InventoryNode node, Optional<Variable> set) throws HostFailure.BadSudoPassword {
    try {
      for (var name : set.map(variable -> List.of(variable.name())).orElse(NAMES)) {
        var value = GroupBinder.secret(name, set, node.closed(), true).flatMap(Variable::value);
        if (value.filter(found -> found instanceof Double || found instanceof Boolean).isPresent()) {
          throw new TypedValue.NotOfType("it is read as a number or a boolean, so it needs quotes");
        }
        if (value.equals(Optional.of("")) && set.filter(variable -> !variable.sources().isEmpty()).isPresent()) {
          throw new TypedValue.NotOfType("its template gives an empty text; check for an unset environment variable");
        }
        if (value.isPresent() && TypedValue.of(value, Type.Simple.SECRET) instanceof Value.Secret(var password)) {
          return Optional.of(withoutNewline(password)).filter(text -> !text.isEmpty());
        }
      }
      return Optional.empty();
    } catch (TypedValue.NotOfType e) {
      throw HostFailure.BadSudoPassword.unusable(node.name(), String.valueOf(e.getMessage()));
    }
  }

  /** {@code echo … | ansible-vault encrypt_string} and YAML's {@code |} leave one at the end. */
  private static String withoutNewline(String password) {
    return password.replaceFirst("\\r?\\n\\z", "");
  }
}
