package dev.upg.tests.hygiene;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.upg.Golden;
import dev.upg.language.diagnostic.Code;
import dev.upg.tests.check.Programs;
import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.xml.parsers.DocumentBuilderFactory;

/** The pages for those who use upg: every end of a run has its entry, every link its file, and the picture is one. */
final class PagesTest {
  private static final Path DOCS = Programs.ROOT.resolve("playbooks/docs");

  @Test
  void everyCodeThatARunEndsWithStandsInTheGuideForTheNight() {
    var page = Golden.read(Programs.ROOT.resolve("playbooks/docs/troubleshooting.md"));
    var told = Pattern.compile("UPG\\d{4}").matcher(page).results().map(code -> code.group())
        .collect(Collectors.toCollection(TreeSet::new));
    var codes = Arrays.stream(Code.values()).map(Code::id).toList();
    assertEquals(List.of(), codes.stream().filter(code -> code.startsWith("UPG9") && !told.contains(code)).toList());
    assertEquals(List.of(), told.stream().filter(code -> !codes.contains(code)).toList(), "no such codes");
  }

  @Test
  void linksLeadSomewhere() throws IOException {
    assertEquals(List.of(), Links.broken(Programs.ROOT));
  }

  @Test
  void theNewcomersPathHasFewerThan8000Words() {
    long words = Stream
        .of("../../README.md", "README.md", "tutorial.md", "your-database.md", "practice-clusters.md", "running.md")
        .mapToLong(page -> Pattern.compile("\\S+").matcher(Golden.read(DOCS.resolve(page))).results().count()).sum();
    assertTrue(words < 8_000, words + " words: move what a newcomer can look up later to another page");
  }

  @Test
  void usersPagesNameNoCommitAndLinkToNoJava() {
    var found = Pattern.compile("(?<![\\w-])(?=\\d*[a-f])(?=[a-f]*\\d)[0-9a-f]{7,40}\\b|\\]\\([^):]*\\.java\\b");
    var others = Stream.of("README.md", "CHANGELOG.md", "grammar/README.md", "stdlib/README.md", ".editors/README.md");
    var pages = Stream.concat(others.map(Programs.ROOT::resolve), Golden.files(DOCS.getParent(), ".md").stream());
    assertEquals(List.of(), pages
        .flatMap(page -> found.matcher(Golden.read(page)).results().map(one -> page + ": " + one.group())).toList());
  }

  @Test
  void thePictureOfARunIsXmlAndItsScriptIsThere() throws Exception {
    var picture = DocumentBuilderFactory.newInstance().newDocumentBuilder().parse(DOCS.resolve("run.svg").toFile());
    assertEquals("svg", picture.getDocumentElement().getTagName());
    assertTrue(picture.getElementsByTagName("text").getLength() > 10, "no text in it");
    assertTrue(Files.isExecutable(Programs.ROOT.resolve(".ci/picture")), "the script that makes it");
  }
}
