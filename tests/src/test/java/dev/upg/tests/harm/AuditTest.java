package dev.upg.tests.harm;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.upg.language.library.Library;
import dev.upg.language.tree.Children;
import dev.upg.language.tree.Declaration;
import dev.upg.language.tree.Expression;
import dev.upg.tests.check.Programs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** {@code harm/commands.txt} names every script that can destroy something, and the tests that say what it does to the wrong thing. */
class AuditTest {
  private static final Path LIST = Programs.RESOURCES.resolve("harm/commands.txt");
  private static final Pattern COMMENT = Pattern.compile("(?m)^\\s*#.*$");
  private static final Pattern PROGRAM = Pattern
      .compile("(?m)(^|[\"';&|(){]|\\b(then|do|else|exec|xargs( -\\S+)*) )\\s*"
          + "(rm|rmdir|mv|cp|ln|dd of=\\S+|tee|truncate|chown|chgrp|chmod|kill(?! -0| of )|pkill|killall|sed -i|tar -xf|unzip -o\\w*|podman rm) ");
  private static final Pattern REDIRECTION = Pattern.compile(" > ?(?!\"?/dev/|/proc/self/|\\$\\d)[\"~]?[$./]");

  @Test
  void everyDestructiveScriptIsListed() throws IOException {
    var unlisted = destructiveScripts();
    rows().forEach(row -> unlisted.remove(row.getFirst()));
    assertEquals(Set.of(), unlisted, "test what each does to the wrong path or process, and add it to " + LIST);
  }

  @Test
  void everyRowNamesAScriptAndTestsThatExist() throws IOException {
    var scripts = new TreeSet<String>();
    Library.standard().files()
        .forEach((file, text) -> Pattern.compile("(?m)^(?:native )?(?:fun|probe|action|scope) (\\w+)")
            .matcher(text).results().forEach(found -> scripts.add(relative(file) + " " + found.group(1))));
    nodeScripts().forEach(file -> scripts.add(nodeName(file)));
    var sources = testSources();
    var missing = new ArrayList<String>();
    for (var row : rows()) {
      if (!scripts.contains(row.getFirst())) {
        missing.add(row.getFirst());
      }
      for (var test : row.getLast().split(",\\s*", -1)) {
        if (!exists(test, sources)) {
          missing.add(test);
        }
      }
    }
    assertEquals(List.of(), missing);
  }

  private static boolean exists(String test, List<Path> sources) throws IOException {
    var names = test.split("#", 2);
    for (var file : sources) {
      if (file.endsWith(names[0] + ".java")
          && (names.length == 1 || Files.readString(file).contains("void " + names[1] + "("))) {
        return true;
      }
    }
    return false;
  }

  private static List<Path> testSources() throws IOException {
    var sources = new ArrayList<Path>();
    for (var module : List.of("tests", "interpreter")) {
      try (var files = Files.walk(Programs.ROOT.resolve(module).resolve("src/test/java"))) {
        files.forEach(sources::add);
      }
    }
    return sources;
  }

  /** Each has the script, what it destroys, and its tests. */
  private static List<List<String>> rows() throws IOException {
    return Files.readAllLines(LIST).stream().filter(line -> !line.isBlank() && !line.startsWith("#"))
        .map(line -> Stream.of(line.split("\\|", 3)).map(String::strip).toList()).toList();
  }

  private static Set<String> destructiveScripts() throws IOException {
    var found = new TreeSet<String>();
    var library = Library.standard();
    for (var module : library.libraryModules()) {
      Children.walk(library.load(module).unit(), node -> {
        if (node instanceof Declaration.Function function && isDestructive(function)) {
          found.add(relative(function.span().file().name()) + " " + function.name().text());
        } else if (node instanceof Declaration.Scope scope && isDestructive(scope)) {
          found.add(relative(scope.span().file().name()) + " " + scope.name().text());
        }
      });
    }
    for (var file : nodeScripts()) {
      if (isDestructive(Files.readString(file))) {
        found.add(nodeName(file));
      }
    }
    return found;
  }

  private static boolean isDestructive(Declaration declaration) {
    var strings = new ArrayList<String>();
    Children.walk(declaration, node -> {
      if (node instanceof Expression.Template template) {
        strings.add(template.span().text());
        template.span().file().scripts().forEach((name, script) -> {
          if (template.span().text().contains("script(\"" + name + "\")")) {
            strings.add(script.text());
          }
        });
      }
    });
    return strings.stream().anyMatch(AuditTest::isDestructive);
  }

  private static boolean isDestructive(String script) {
    var code = COMMENT.matcher(script).replaceAll("");
    return PROGRAM.matcher(code).find() || REDIRECTION.matcher(code).find();
  }

  private static List<Path> nodeScripts() throws IOException {
    try (var files = Files.walk(Programs.ROOT.resolve("interpreter/src/main/resources/node"))) {
      return files.filter(Files::isRegularFile).toList();
    }
  }

  private static String nodeName(Path file) {
    return Programs.ROOT.resolve("interpreter/src/main/resources").relativize(file).toString();
  }

  private static String relative(String file) {
    return file.substring(Library.PREFIX.length());
  }
}
