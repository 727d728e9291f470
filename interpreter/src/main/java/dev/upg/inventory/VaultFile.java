package dev.upg.inventory;

import dev.upg.inventory.vault.Once;
import dev.upg.inventory.vault.VaultFailure;
import dev.upg.inventory.vault.VaultKeys;
import dev.upg.inventory.vault.VaultText;
import dev.upg.language.diagnostic.Diagnostic;
import dev.upg.language.diagnostic.Diagnostics;
import dev.upg.language.diagnostic.Label;
import dev.upg.language.source.SourceFile;
import dev.upg.language.source.Span;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.yaml.snakeyaml.nodes.MappingNode;

/** A file of variables that Ansible Vault has encrypted as a whole. */
public final class VaultFile {
  private final SourceFile file;
  private final VaultKeys keys;
  private Optional<Map<String, Setting>> settings = Optional.empty();
  private String reason = "";
  private final Once<Map<String, Setting>> asked = new Once<>(this::open);

  VaultFile(SourceFile file, VaultKeys keys) {
    this.file = file;
    this.keys = keys;
  }

  /** Its header: nothing of what it holds is ever shown. */
  public Span origin() {
    return new Span(file, 0, VaultText.HEADER.length());
  }

  /** A variable of it, if it has that. It asks for the password if need be. */
  public synchronized Optional<Variable> find(String name) throws VaultFailure {
    return Optional.ofNullable(asked.get().get(name))
        .map(setting -> new Variable(setting, () -> new Templates.Result(
            setting.usable().map(value -> Values.mapLeaves(value, leaf -> leaf instanceof Template
                ? new Unevaluated("a template in an encrypted file needs `--vault-password-file`", Optional.empty())
                : leaf)),
            Set.of())));
  }

  private Map<String, Setting> open() throws VaultFailure {
    if (settings.isEmpty()) {
      settings = Optional.of(settings(keys.open(VaultText.parse(file.text()))));
    }
    return settings.get();
  }

  /** Whether a password that was typed after the inventory was read opens it. */
  public boolean opensNow() {
    try {
      return keys.hasTyped() && openUnattended() != null;
    } catch (VaultFailure e) {
      return false;
    }
  }

  /** All of it, if that can be had without asking a person. */
  synchronized Map<String, Setting> openUnattended() throws VaultFailure {
    if (settings.isEmpty()) {
      try {
        settings = Optional.of(settings(keys.openUnattended(VaultText.parse(file.text()))));
      } catch (VaultFailure e) {
        reason = e.getMessage();
        throw e;
      }
    }
    return settings.get();
  }

  /** Why it couldn't be opened without asking a person. */
  public String reason() {
    return reason;
  }

  private Map<String, Setting> settings(String opened) throws VaultFailure {
    var diagnostics = new Diagnostics();
    var text = new YamlText(new SourceFile(file.name(), opened, true), diagnostics);
    var root = text.root();
    var found = new LinkedHashMap<String, Setting>();
    if (root.isPresent() && root.get() instanceof MappingNode mapping) {
      new YamlValues(text, keys).settings(mapping).forEach((name, setting) -> found.put(name, hidden(setting)));
    } else if (root.isPresent() && !YamlText.isNull(root.get())) {
      throw new VaultFailure(
          "it doesn't contain a mapping of variables; check it with `ansible-vault view " + file.name() + "`");
    }
    if (diagnostics.hasErrors()) {
      throw new VaultFailure("it doesn't contain valid YAML; check it with `ansible-vault view " + file.name() + "`");
    }
    return found;
  }

  private Setting hidden(Setting setting) {
    var problem = setting.problem().map(found -> new Diagnostic(found.severity(), found.code(), found.title(),
        Optional.of(new Label(origin(), "in this file")), List.of(), found.notes()));
    return new Setting(setting.name(), setting.value().map(Vaulted::all), origin(), problem);
  }
}
