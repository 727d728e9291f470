package dev.upg.tests.crash;

import dev.upg.Golden;
import dev.upg.practice.PracticeClusters;
import dev.upg.practice.PracticeDatabase;
import dev.upg.practice.PracticeFolders;
import dev.upg.tests.check.Programs;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** A line of {@code rehearsals.txt}: a playbook and its options for {@code upg rehearse}. */
public record Rehearsal(String playbook, Map<String, List<String>> options) {
  public static List<Rehearsal> all() {
    return Golden.read(Programs.RESOURCES.resolve("rehearsals.txt")).lines()
        .filter(line -> !line.isBlank() && !line.startsWith("#")).map(line -> line.split(" ", 2))
        .map(parts -> new Rehearsal(parts[0], Map.of()).with(parts.length > 1 ? parts[1] : "")).toList();
  }

  /** Adds options, each with one value. They replace those of the same name. */
  public Rehearsal with(String arguments) {
    var added = new LinkedHashMap<String, List<String>>();
    var words = arguments.isBlank() ? new String[0] : arguments.strip().split(" +");
    for (int i = 0; i < words.length; i += 2) {
      added.computeIfAbsent(words[i], name -> new ArrayList<>())
          .add(words[i + 1].replace("$PWD", Programs.ROOT.toString()));
    }
    var merged = new LinkedHashMap<>(options);
    merged.putAll(added);
    return new Rehearsal(playbook, merged);
  }

  Rehearsal without(String... names) {
    var left = new LinkedHashMap<>(options);
    left.keySet().removeAll(List.of(names));
    return new Rehearsal(playbook, left);
  }

  public List<String> values(String option) {
    return options.getOrDefault(option, List.of());
  }

  public List<String> arguments(Collection<String> names) {
    return names.stream().flatMap(name -> values(name).stream().flatMap(value -> Stream.of(name, value))).toList();
  }

  /** The practice cluster that {@code upg rehearse} picks. */
  public PracticeDatabase database() {
    var directory = Programs.ROOT.resolve(playbook).getParent();
    var practice = values("--practice").stream().map(Programs.ROOT::resolve).findFirst()
        .orElse(directory.resolve("practice"));
    try {
      return PracticeFolders.isShape(practice) || Files.exists(practice.resolve(PracticeFolders.FILE))
          ? PracticeClusters.in(practice,
              new PracticeFolders.Context(directory, name -> Optional.ofNullable(System.getenv(name)), line -> {}))
          : PracticeClusters.of(directory.getFileName().toString());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public String toString() {
    return (playbook + " " + String.join(" ", arguments(options.keySet()))).strip();
  }
}
