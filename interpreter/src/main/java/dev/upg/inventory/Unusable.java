package dev.upg.inventory;

import dev.upg.inventory.vault.VaultText;
import dev.upg.language.diagnostic.Code;
import dev.upg.language.diagnostic.Diagnostic;
import dev.upg.language.source.SourceFile;
import dev.upg.language.source.Span;
import java.util.Optional;

/** Values that can't be used, or not for all purposes: unknown tags, and what is encrypted. */
final class Unusable {
  private Unusable() {}

  /** Looks into lists and maps too. */
  static Optional<Diagnostic> in(String name, Optional<Object> value, Span at) {
    return value
        .filter(all -> Values.hasLeaf(all, leaf -> leaf instanceof String text && text.startsWith(VaultText.HEADER)))
        .map(any -> Diagnostic
            .error(Code.BAD_NODE_VARIABLE, "`" + name + "` is encrypted but has no `!vault` tag", at,
                "expected `!vault` before this")
            .help("In YAML, write `" + name
                + ": !vault |` and indent the text below it. INI doesn't support encrypted values."));
  }

  /** Why a variable can't say how a node is reached. */
  static Optional<Diagnostic> forAddress(Variable variable) {
    return variable.value().map(value -> switch (value) {
      case Vaulted secret -> Diagnostic.error(Code.BAD_NODE_VARIABLE,
          "`" + variable.name() + "` can't be encrypted with Ansible Vault: upg prints and logs connection settings",
          variable.origin(), "encrypted value")
          .help("Store this value in plain text. Passwords can stay in the vault.");
      case Unevaluated template -> Diagnostic.error(Code.BAD_NODE_VARIABLE, "Can't evaluate `" + variable.name() + "`",
          variable.origin(), template.why()).help(Unevaluated.REMEDY);
      default -> null;
    });
  }

  static Diagnostic secretHosts(SourceFile file) {
    return Diagnostic
        .error(Code.INVENTORY_SYNTAX,
            "`" + file.name() + "` can't be encrypted with Ansible Vault: upg prints and logs host names",
            new Span(file, 0, VaultText.HEADER.length()), "encrypted file")
        .help("Keep the hosts in plain text, and encrypt only files in `group_vars` and `host_vars`.");
  }

  static Diagnostic unknownTag(String name, String tag, Span at) {
    return Diagnostic
        .error(Code.BAD_NODE_VARIABLE, "`" + name + "` has the unsupported YAML tag `" + tag + "`",
            at, "expected a plain value")
        .help("Remove the tag.");
  }
}
