package dev.upg.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.upg.cli.commands.CodePages;
import dev.upg.cli.commands.Reference;
import dev.upg.cli.terminal.Exit;
import dev.upg.language.compile.Compiler;
import dev.upg.language.diagnostic.Code;
import dev.upg.language.library.Library;
import dev.upg.language.source.SourceFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class ExplainCommandTest {
  private static final Path PAGES = Path.of("src/main/resources/explain");

  @TempDir
  private Path folder;

  @ParameterizedTest
  @EnumSource
  void eachCodeHasAPage(Code code) {
    var page = CodePages.page(code).orElseThrow();
    assertTrue(page.startsWith("# " + code.id() + ": "), page);
    assertFalse(CodePages.title(page).endsWith("."), "a title has no full stop");
  }

  @Test
  void eachPageHasACode() throws IOException {
    try (var pages = Files.list(PAGES)) {
      pages.forEach(page -> assertTrue(Code.of(page.getFileName().toString().replace(".md", "")).isPresent(),
          page.toString()));
    }
  }

  /** The examples of the checker's codes do what the page says. */
  @ParameterizedTest
  @EnumSource
  void theWrongFileGivesTheCodeAndTheRightOneChecks(Code code) throws IOException {
    var page = CodePages.page(code).orElseThrow();
    if (code.id().compareTo("UPG2000") > 0 && code.id().compareTo("UPG6000") < 0) {
      assertEquals(List.of(code), codes("wrong", page).stream().distinct().toList());
      assertEquals(List.of(), codes("right", page));
    }
  }

  @Test
  void aPageIsReadableOnATerminal() {
    var result = new Session(folder).run("explain", "upg3004");
    assertEquals(Exit.FINE, result.code());
    assertTrue(result.out().startsWith("UPG3004: Missing unit\n\nA plain number"), result.out());
    assertTrue(result.out().contains("\nWrong\n    playbook \"Wait a moment\"\n\n    pause 30\n"), result.out());
    assertFalse(result.out().contains("```"), result.out());
  }

  @Test
  void everyKeywordAndSettingHasASectionThatMentionsIt() {
    assertEquals(List.of(), Reference.words().filter(word -> !Reference.about(word).orElseThrow().lines().skip(1)
        .anyMatch(line -> line.contains(word))).toList());
  }

  @Test
  void explainAndDocShowOneSectionOfTheReference() {
    var result = new Session(folder).run("explain", "rescue");
    assertEquals(Exit.FINE, result.code());
    assertTrue(result.out().startsWith("try\n") && !result.out().contains("\nif\n"), result.out());
    assertEquals(result, new Session(folder).run("doc", "rescue"));
    assertTrue(new Session(folder).run("doc", "scope").out().contains("leave on failure skip"));
    assertTrue(new Session(folder).run("explain", "forech").err().contains("`foreach`"));
  }

  @Test
  void withoutACodeAllAreListed() {
    var result = new Session(folder).run("explain");
    assertEquals(Arrays.stream(Code.values()).map(Code::id).sorted().toList(),
        result.out().lines().map(line -> line.substring(0, 7)).toList());
    assertTrue(result.out().contains("UPG9003  A wait timed out\n"), result.out());
  }

  private List<Code> codes(String name, String page) throws IOException {
    var heading = Character.toUpperCase(name.charAt(0)) + name.substring(1);
    var found = Pattern.compile("## " + heading + "\n```upg\n(.*?)```", Pattern.DOTALL).matcher(page);
    assertTrue(found.find(), "no file below " + heading);
    var file = folder.resolve(name + ".upg");
    Files.writeString(file, found.group(1));
    return new Compiler(Library.standard()).compile(new SourceFile(name + ".upg", found.group(1)), file).diagnostics()
        .stream().map(diagnostic -> diagnostic.code()).toList();
  }
}
