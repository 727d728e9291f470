package dev.upg.tests.mutation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.upg.Golden;
import dev.upg.Seed;
import dev.upg.Thorough;
import dev.upg.cli.Session;
import dev.upg.tests.check.Programs;
import dev.upg.tests.crash.Rehearsal;
import dev.upg.tests.mutation.Mutant.Operator;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/** Lints every mutant, and rehearses those that {@code -Dmutants=REGEX} selects. See tests/mutants.md. */
@Thorough
final class MutantsTest {
  private static final Path OUT = Programs.ROOT.resolve("tests/target/mutants");
  private static final Path RESOURCES = Programs.RESOURCES.resolve("mutants");

  private final Set<List<String>> cleanOriginals = new HashSet<>();

  @Test
  void measure() throws IOException {
    var playbooks = Rehearsal.all().stream().map(Rehearsal::playbook).filter(name -> name.startsWith("playbooks/"))
        .distinct().sorted().toList();
    assertEquals(List.of(), lint(playbooks), "a finding in an original would count as a catch");
    var mutants = playbooks.stream().flatMap(playbook -> Mutator.mutate(playbook).stream()).toList();
    // A mutant may import one of the originals.
    for (var playbook : playbooks) {
      Files.createDirectories(OUT.resolve(playbook).getParent());
      Files.copy(Programs.ROOT.resolve(playbook), OUT.resolve(playbook), StandardCopyOption.REPLACE_EXISTING);
    }
    for (var mutant : mutants) {
      Files.writeString(file(mutant), mutant.text());
      var compiled = Programs.compile(file(mutant));
      assertTrue(compiled.program().isPresent(), () -> Programs.rendered(compiled.diagnostics()));
    }
    var harmful = harmful(mutants);
    var findings = lint(harmful.stream().map(mutant -> file(mutant).toString()).toList());
    var survivors = harmful.stream()
        .filter(mutant -> findings.stream().noneMatch(finding -> finding.path("file").asString().endsWith(mutant.file())
            && finding.get("code").asString().matches(mutant.operator().codes)))
        .toList();
    var report = new StringBuilder();
    for (var operator : Operator.values()) {
      report.append("%s: %d mutants, %d harmful, lint misses %d\n".formatted(operator, count(mutants, operator),
          count(harmful, operator), count(survivors, operator)));
    }
    Files.write(OUT.resolve("survivors.txt"), survivors.stream().map(Mutant::toString).sorted().toList());

    var wanted = Pattern.compile(System.getProperty("mutants", "^$")).asPredicate();
    var selected = new ArrayList<>(harmful.stream()
        .filter(mutant -> wanted.test((survivors.contains(mutant) ? "survivor " : "caught ") + mutant)).toList());
    assertFalse(System.getProperty("mutants") != null && selected.isEmpty(), "-Dmutants matches no harmful mutant");
    Collections.shuffle(selected, new Random(Seed.VALUE));
    for (var mutant : selected.stream().limit(Integer.getInteger("mutants.sample", selected.size())).toList()) {
      System.out.println(mutant + "\n    " + rehearse(mutant));
    }
    Golden.compare(RESOURCES.resolve("lint.out"), report.toString());
  }

  private static List<Mutant> harmful(List<Mutant> mutants) {
    var harmful = new ArrayList<>(mutants);
    Golden.read(RESOURCES.resolve("harmless.txt")).lines().filter(line -> !line.isBlank() && !line.startsWith("#"))
        .map(Pattern::compile)
        .forEach(label -> assertTrue(harmful.removeIf(mutant -> label.matcher(mutant.toString()).lookingAt()),
            "no mutant matches this line of harmless.txt: " + label));
    return harmful;
  }

  /** The errors and warnings of the default profile. */
  private static List<JsonNode> lint(List<String> files) throws IOException {
    return upg(List.of("lint"), files).get("diagnostics").valueStream()
        .filter(finding -> finding.get("severity").asString().matches("error|warning")).toList();
  }

  /** Uses the cluster and parameters of {@code rehearsals.txt}, but not its {@code --limit}, which hides mistakes. */
  private String rehearse(Mutant mutant) throws IOException {
    var line = Rehearsal.all().stream().filter(one -> one.playbook().equals(mutant.playbook())).findFirst()
        .orElseThrow()
        .with("--jobs 1 --points 2 --seed " + Seed.VALUE + " --only " + mutant.operator().disasters)
        .with(System.getProperty("rehearse", ""));
    var practice = Path.of(mutant.playbook()).resolveSibling("practice");
    if (Files.exists(Programs.ROOT.resolve(practice).resolve("cluster.yml"))) {
      line = line.with("--practice " + practice);
    }
    var names = line.options().keySet().stream().filter(name -> !name.equals("--limit")).toList();
    var options = line.arguments(names);
    var result = upg(List.of("rehearse", file(mutant).toString()), options);
    if (result.get("violations").isEmpty()) {
      return "missed in " + result.get("runs").findValuesAsString("id") + ", with the warnings "
          + result.get("warnings");
    }
    var violation = result.get("violations").get(0);
    // With --list, only the undisturbed run takes place.
    var control = Stream.of(List.of("rehearse", mutant.playbook()), options,
        result.get("tried").asInt() == 0 ? List.of("--list") : List.<String>of()).flatMap(List::stream).toList();
    if (cleanOriginals.add(control)) {
      var original = run(control);
      assertEquals(0, original.code(), original::seen);
    }
    return "caught: " + violation;
  }

  private static JsonNode upg(List<String> command, List<String> arguments) throws IOException {
    var result = run(Stream.of(command, List.of("--format", "json"), arguments).flatMap(List::stream).toList());
    assertTrue(result.code() <= 1, result::seen);
    return new ObjectMapper().readTree(result.out());
  }

  private static Session.Result run(List<String> arguments) {
    var session = new Session(Programs.ROOT).with("TMPDIR", System.getProperty("java.io.tmpdir"));
    System.getenv().forEach(session::with);
    return session.run(arguments.toArray(String[]::new));
  }

  private static long count(List<Mutant> mutants, Operator operator) {
    return mutants.stream().filter(mutant -> mutant.operator() == operator).count();
  }

  private static Path file(Mutant mutant) {
    return OUT.resolve(mutant.file());
  }
}
