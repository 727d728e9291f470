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
  void thePictureOfARunIsXmlAndItsScriptIsThere() throws Exception {
    var picture = DocumentBuilderFactory.newInstance().newDocumentBuilder().parse(DOCS.resolve("run.svg").toFile());
    assertEquals("svg", picture.getDocumentElement().getTagName());
    assertTrue(picture.getElementsByTagName("text").getLength() > 10, "no text in it");
    assertTrue(Files.isExecutable(Programs.ROOT.resolve(".ci/picture")), "the script that makes it");
  }
}
