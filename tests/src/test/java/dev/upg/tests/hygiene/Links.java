package dev.upg.tests.hygiene;

import dev.upg.Golden;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Links between pages. */
public final class Links {
  private static final Pattern LINK = Pattern.compile("\\]\\((?!https?:)([^)#]*)(#[^)]*)?\\)");
  private static final int DEPTH = 6;

  private Links() {}

  /** Returns those in the pages below a folder whose file or heading doesn't exist. */
  public static List<String> broken(Path root) throws IOException {
    try (Stream<Path> files = Files.find(root, DEPTH, (file, kind) -> file.toString().endsWith(".md"))) {
      var pages = files
          .filter(page -> !root.relativize(page).toString().matches(".*(\\btarget|node_modules|src/test)/.*")).toList();
      if (pages.isEmpty()) {
        throw new IllegalArgumentException("no pages below " + root);
      }
      return pages.stream().flatMap(page -> LINK.matcher(Golden.read(page)).results()
          .filter(link -> !leads(page, link.group(1), link.group(2))).map(link -> page + ": " + link.group())).toList();
    }
  }

  private static boolean leads(Path page, String file, String heading) {
    var target = file.isEmpty() ? page : page.resolveSibling(file).normalize();
    if (!Files.exists(target)) {
      return false;
    }
    return heading == null || Golden.read(target).lines().filter(line -> line.startsWith("#"))
        .map(line -> line.replaceFirst("^#+ ", "").toLowerCase().replaceAll("[^\\p{L}\\p{N}_ -]", "").replace(' ', '-'))
        .anyMatch(heading.substring(1)::equals);
  }
}
