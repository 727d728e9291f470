package dev.upg.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.upg.cli.terminal.Exit;
import java.io.IOException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class SettingsNamesTest extends InProject {
  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      .upg      | runs          | clutser: a    | Unknown setting `clutser` in `.upg.yaml`
      .upg-lint | lint show.upg | profile: soft | Unknown profile `soft`
      """)
  void bothSpellingsAreReadButNotSideBySide(String stem, String command, String text, String message)
      throws IOException {
    write(stem + ".yaml", text);
    expect(Exit.REFUSED, command, message);
    write(stem + ".yml", "");
    expect(Exit.REFUSED, command, "Both `" + stem + ".yml` and `" + stem + ".yaml` exist");
  }

  @Test
  void theNearestFileWinsInEitherSpelling() throws IOException {
    write(".upg.yml", "clutser: a");
    write("db/.upg.yaml", "store: local");
    assertEquals(Exit.FINE, new Session(folder.resolve("db")).run("runs").code());
  }

  @ParameterizedTest
  @CsvSource({".upg.yml, runs", ".upg-lint.yml, lint show.upg"})
  void aTabIsNamed(String file, String command) throws IOException {
    write(file, "modules:\n\tops: x\n");
    expect(Exit.REFUSED, command, "YAML doesn't allow tabs");
  }
}
