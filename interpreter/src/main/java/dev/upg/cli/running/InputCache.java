package dev.upg.cli.running;

import dev.upg.cli.options.RunOptions;
import dev.upg.inventory.Inventory;
import dev.upg.inventory.vault.VaultKeys;
import dev.upg.language.diagnostic.Diagnostic;
import dev.upg.language.diagnostic.Diagnostics;
import dev.upg.run.event.RunEvent;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Function;

/** The inputs that one command has read. It may prepare its run twice, but a pipe can be read only once, and a Vault password is typed once. */
public final class InputCache {
  final Map<List<String>, VaultKeys> keys = new HashMap<>();
  final Readings<InventorySource, Optional<Inventory>> inventories = new Readings<>();
  final Readings<Path, Map<String, Object>> settings = new Readings<>();
  /** What its first session has yet to report. */
  final Queue<RunEvent> deferred = new ConcurrentLinkedQueue<>();

  /** The runs that one rollback undoes may differ in each of these. */
  record InventorySource(List<Path> files, Path playbook, RunOptions.Access access) {}

  static final class Readings<K, V> {
    private record Reading<T>(T value, List<Diagnostic> problems) {}

    private final Map<K, Reading<V>> known = new HashMap<>();

    /** Reads a source on first use, and reports its problems on each. */
    V get(K source, Diagnostics diagnostics, Function<Diagnostics, V> read) {
      var reading = known.computeIfAbsent(source, absent -> {
        var problems = new Diagnostics();
        var value = read.apply(problems);
        return new Reading<>(value, problems.sorted());
      });
      reading.problems().forEach(diagnostics::add);
      return reading.value();
    }
  }
}
