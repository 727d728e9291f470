package dev.upg.inventory.vault;

import java.nio.CharBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Opens vaults with the passwords that Ansible would use, each fetched when it is first needed. */
public final class VaultKeys {
  /** Somebody who knows passwords. */
  @FunctionalInterface
  public interface Person {
    /** @return empty when none is given */
    Optional<char[]> password(String question);
  }

  /** Opens nothing, and says how to. */
  public static final VaultKeys NONE = new VaultKeys(List.of(), Optional.empty());

  private static final int TRIES = 3;

  private final List<PasswordFile> files;
  private final Optional<Person> person;
  private final List<byte[]> typed = new ArrayList<>();
  /** Whoever didn't know a password isn't asked for it again. */
  private final Set<String> unknown = new HashSet<>();

  /** @param person empty when nobody is there to ask */
  VaultKeys(List<PasswordFile> files, Optional<Person> person) {
    this.files = List.copyOf(files);
    this.person = person;
  }

  public synchronized boolean hasTyped() {
    return !typed.isEmpty();
  }

  /** The password files as options of an Ansible command. */
  public List<String> options() {
    return files.stream().map(file -> "--vault-id=" + file.id() + "@" + file).toList();
  }

  /** With what is known without asking a person. */
  public synchronized String openUnattended(VaultText text) throws VaultFailure {
    var reasons = new ArrayList<String>();
    var id = text.id().orElse("");
    for (var file : files.stream().sorted(Comparator.comparing(one -> !one.id().equals(id))).toList()) {
      try {
        var opened = text.open(file.password());
        if (opened.isPresent()) {
          return opened.get();
        }
        reasons.add("the password from `" + file + "` doesn't decrypt it");
      } catch (VaultFailure e) {
        reasons.add(e.getMessage());
      }
    }
    for (var password : typed) {
      var opened = text.open(password);
      if (opened.isPresent()) {
        return opened.get();
      }
    }
    throw new VaultFailure(reasons.isEmpty()
        ? "no vault password: use `--vault-password-file FILE`, or set `vault_password_file` in ansible.cfg"
        : String.join("; ", reasons));
  }

  /** Asks the person at the terminal where nothing else helps. */
  public synchronized String open(VaultText text) throws VaultFailure {
    try {
      return openUnattended(text);
    } catch (VaultFailure e) {
      var name = text.id().map(id -> " (" + id + ")").orElse("");
      if (person.isEmpty() || unknown.contains(name)) {
        throw e;
      }
      return ask(text, name);
    }
  }

  private String ask(VaultText text, String name) throws VaultFailure {
    for (int i = 0; i < TRIES; i++) {
      var answer = person.orElseThrow()
          .password((i == 0 ? "" : "Wrong password. ") + "Vault password" + name + ": ");
      if (answer.isEmpty() || answer.get().length == 0) {
        break;
      }
      var encoded = StandardCharsets.UTF_8.encode(CharBuffer.wrap(answer.get()));
      var password = Arrays.copyOf(encoded.array(), encoded.limit());
      var opened = text.open(password);
      if (opened.isPresent()) {
        typed.add(password);
        return opened.get();
      }
    }
    unknown.add(name);
    throw new VaultFailure("no vault password" + name + " was entered");
  }
}
