package dev.upg.show.report;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import dev.upg.Sample;
import dev.upg.Thorough;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.stream.Stream;
import javax.imageio.ImageIO;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** The page in a real browser, light and dark, on a desk and on a telephone. */
@Thorough
final class BrowserTest {
  @TempDir
  private Path folder;

  private static final List<Arguments> WINDOWS = List.of(arguments("light", 1280), arguments("dark", 1280), arguments(
      "light", 500));

  static List<Arguments> windows() {
    return Sample.of(1, WINDOWS);
  }

  @ParameterizedTest
  @MethodSource("windows")
  void isOpenedWithoutAnError(String scheme, int width) throws Exception {
    var page = Files.writeString(folder.resolve("page.html"), RunReportTest.html(new Tales(folder).told("hostile")));
    var picture = folder.resolve("page.png");
    var dom = chromium(scheme, width, List.of("--dump-dom"), page);
    assertTrue(dom.contains("<h2>What failed</h2>") && dom.contains("<svg"), dom);
    assertFalse(dom.contains("<script"), dom);
    assertFalse(dom.contains("CONSOLE"), dom);
    chromium(scheme, width, List.of("--screenshot=" + picture), page);
    var image = ImageIO.read(picture.toFile());
    assertEquals(width, image.getWidth());
    int ground = image.getRGB(2, 2) & 0xff;
    assertEquals(scheme.equals("dark"), ground < 0x80, "the ground is " + ground);
    var colours = new HashSet<Integer>();
    for (int y = 0; y < image.getHeight(); y += 3) {
      for (int x = 0; x < width; x += 3) {
        colours.add(image.getRGB(x, y));
      }
    }
    assertTrue(colours.size() > 20, colours.size() + " colours: an empty page");
  }

  /** A copy of the page lists the texts that take two lines, and what is cut off without a title. */
  @Test
  void longNamesNeitherWrapNorOverflow() throws Exception {
    var html = RunReportTest.html(new Tales(folder).told("long names")).replace("Content-Security-Policy", "none");
    var page = Files.writeString(folder.resolve("page.html"), html + """
        <script>
        document.querySelectorAll('details:not(.cmd)').forEach(details => details.open = true);
        const faults = [];
        for (const element of document.querySelectorAll('html, h1, h2, dt, dd, th, td, li, p, b, time, .wide')) {
          const range = document.createRange();
          range.selectNodeContents(element);
          const lines = new Set([...range.getClientRects()].map(line => line.top)).size;
          const isCut = element.clientWidth && element.scrollWidth > element.clientWidth && !element.title;
          if ((!element.children.length && lines > 1) || isCut) faults.push(element.textContent.slice(0, 80));
        }
        document.body.textContent = 'faults: ' + JSON.stringify(faults);
        </script>""");
    var dom = chromium("light", 1280, List.of("--dump-dom"), page);
    assertTrue(dom.contains("faults: []"), dom.substring(dom.indexOf("<body")));
  }

  private String chromium(String scheme, int width, List<String> what, Path page) throws Exception {
    var program = Stream.of("chromium", "google-chrome", "chromium-browser").map(name -> Path.of("/usr/bin", name))
        .filter(
            Files::isExecutable)
        .findFirst();
    assumeTrue(program.isPresent(), "chromium isn't installed, so the page of a report isn't opened in a browser");
    var line = new ArrayList<>(List.of(program.get().toString(), "--headless=new", "--disable-gpu", "--disable-quic",
        "--disable-background-networking", "--disable-component-update", "--disable-sync", "--no-first-run",
        "--hide-scrollbars", "--enable-logging=stderr",
        "--user-data-dir=" + folder.resolve("profile"),
        "--window-size=" + width + ",1600"));
    if (System.getProperty("user.name").equals("root")) {
      // It refuses to start as root with its sandbox.
      line.add("--no-sandbox");
    }
    if (scheme.equals("dark")) {
      line.add("--blink-settings=preferredColorScheme=0");
    }
    line.addAll(what);
    line.add(page.toUri().toString());
    var log = folder.resolve("chromium.log");
    var process = new ProcessBuilder(line).redirectError(log.toFile()).start();
    var out = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertEquals(0, process.waitFor(), () -> "see " + log);
    // What a page complains of is in the browser's own log.
    return out + Files.readAllLines(log).stream().filter(text -> text.contains("CONSOLE")).toList();
  }
}
