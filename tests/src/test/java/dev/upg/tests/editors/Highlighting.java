package dev.upg.tests.editors;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.upg.Golden;
import dev.upg.language.parse.TokenColors;
import dev.upg.tests.check.Programs;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/** Compares an editor's colors with the lexer's tokens, character by character. */
final class Highlighting {
  private Highlighting() {}

  /**
   * @param highlighter a command that writes FILE.colors for each FILE argument, in the letters of {@link TokenColors}
   * @param directories where to find .upg files, relative to the repository
   */
  static void assertMatchesLexer(Workspace workspace, String highlighter, String... directories) throws Exception {
    var copies = new ArrayList<Path>();
    for (var directory : directories) {
      var files = Golden.files(Programs.ROOT.resolve(directory), ".upg");
      assertFalse(files.isEmpty(), directory);
      for (var file : files) {
        // Editors remove the byte order mark and carriage returns before they highlight.
        var text = Golden.read(file).replace("\uFEFF", "").replace("\r\n", "\n");
        copies.add(workspace.write("colors/" + copies.size() + "-" + file.getFileName(), text));
      }
    }
    workspace.run(highlighter + " colors/*.upg");
    var differences = new ArrayList<String>();
    for (var copy : copies) {
      differences.addAll(differences(copy, Files.readAllLines(Path.of(copy + ".colors"))));
    }
    assertTrue(differences.isEmpty(), () -> String.join("\n", differences));
  }

  private static List<String> differences(Path file, List<String> actual) {
    var text = Golden.read(file);
    var lines = text.lines().toList();
    var expected = TokenColors.of(text).lines().toList();
    assertEquals(lines.size(), expected.size(), file.toString());
    return IntStream.range(0, lines.size()).filter(i -> !agree(lines.get(i), expected.get(i), actual.get(i))).limit(5)
        .mapToObj(i -> "%s:%d%n        %s%nlexer:  %s%neditor: %s".formatted(file.getFileName(), i + 1, lines.get(i),
            expected.get(i), actual.get(i)))
        .toList();
  }

  private static boolean agree(String line, String expected, String actual) {
    int[] characters = line.codePoints().toArray();
    return expected.length() == actual.length() && IntStream.range(0, characters.length)
        .allMatch(i -> Character.isWhitespace(characters[i]) || expected.charAt(i) == actual.charAt(i));
  }
}
