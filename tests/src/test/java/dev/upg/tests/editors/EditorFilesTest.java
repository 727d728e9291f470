package dev.upg.tests.editors;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.upg.Golden;
import dev.upg.language.parse.TokenColors;
import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.regex.Pattern;

/** Quick checks that the editor files keep up with the language. */
final class EditorFilesTest {
  @Test
  void everyKeywordIsInBothGrammarsAndInTheSample() {
    for (var file : List.of(Workspace.EDITORS.resolve("vscode/syntaxes/upg.tmLanguage.json"),
        Workspace.EDITORS.resolve("vim/syntax/upg.vim"), Workspace.RESOURCES.resolve("tokens.upg"))) {
      var words = List.of(Golden.read(file).split("\\W+"));
      assertEquals(List.of(), TokenColors.keywords().stream().filter(word -> !words.contains(word)).toList(),
          "keywords missing from " + file);
    }
  }

  @Test
  void lockFileNamesNoRegistry() {
    var lock = Golden.read(Workspace.EDITORS.resolve("vscode/package-lock.json"));
    assertEquals(List.of("integrity"), Pattern.compile("\"(resolved|integrity)\":").matcher(lock).results()
        .map(key -> key.group(1)).distinct().toList());
  }
}
