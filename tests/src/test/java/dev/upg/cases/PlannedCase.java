package dev.upg.cases;

import dev.upg.tests.library.LibraryCase;
import java.util.ArrayList;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Checks that a recorded case which fails before its first change also fails as a plan, for the same reason. */
public final class PlannedCase {
  private static final Pattern FINDINGS = Pattern.compile("(?:say )?([^?]*(?:findings|problems|obstacles)\\([^?]*)");
  /** The shape of every preflight: a wait that gives the findings time to go away, and returns those that last. */
  private static final String LASTING = "probe lasting_text(found: () -> string) -> string { "
      + "wait until found() == \"\" every 1s timeout 2s else { return found() }; return \"\" }";

  private PlannedCase() {}

  /** A case that only computes findings is turned into a preflight that fails with them. */
  public static void check(CaseFile file) {
    var last = file.settings().stream().filter(line -> Set.of("run", "do").contains(line.word()))
        .reduce((first, second) -> second);
    var findings = last.map(line -> FINDINGS.matcher(line.rest().strip())).filter(Matcher::matches)
        .filter(any -> !file.all("run").isEmpty() || last.get().rest().strip().startsWith("say "));
    if (!file.all("fails").isEmpty()) {
      compare(file);
    } else if (findings.isPresent()) {
      var settings = new ArrayList<>(file.settings());
      settings.removeIf(line -> line.equals(last.get()) || line.word().equals("value"));
      Stream.of(LASTING, "let lasted = lasting_text(() -> \"${[" + findings.get().group(1) + "]}\")",
          "require lasted == \"\" else lasted")
          .forEach(statement -> settings.add(new CaseFile.Line(0, "do", statement)));
      compare(new CaseFile(file.path(), settings, file.exchanges()));
    }
  }

  private static void compare(CaseFile file) {
    var bound = CaseProgram.bind(file);
    LibraryCase.assertPlanFailsLikeRun(bound, clock -> new ScriptedHosts(
        new Script(file.expectations(), file.one("parallel").isPresent())::respond, clock));
  }
}
