package dev.upg.tests.library;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.upg.Golden;
import dev.upg.language.diagnostic.FindingCode;
import dev.upg.language.library.DeclaredCheck;
import dev.upg.language.library.Library;
import dev.upg.language.source.Resources;
import dev.upg.language.tree.Children;
import dev.upg.language.tree.Expression;
import dev.upg.tests.check.Programs;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Each check of the library is stated once, has a test, and is in the table of its page. */
class ChecksTest {
  private static final Library LIBRARY = Library.standard();
  private static final List<DeclaredCheck> CHECKS = DeclaredCheck.all(LIBRARY);
  private static final Path PLAYBOOKS = Programs.ROOT.resolve("playbooks");
  private static final String COMMON = "docs/findings.md";
  private static final String HEADER = "| Code | Condition | Can be accepted |\n| --- | --- | --- |\n";
  private static final Pattern TABLE = Pattern.compile(Pattern.quote(HEADER) + "(\\|.*\n)*");
  private static final Pattern WORD = Pattern.compile("[a-z0-9]+(-[a-z0-9]+)*");
  /** The modules that aren't named after their database. */
  private static final Map<String, List<String>> SHARED = Map.of("search_cluster",
      List.of("elasticsearch", "opensearch"), "option_files", List.of("galera", "mysql"), "patroni_major",
      List.of("patroni"), "pegasus_server", List.of("pegasus"), "pegasus_upgrade", List.of("pegasus"),
      "dolphindb_server", List.of("dolphindb"), "dolphindb_upgrade", List.of("dolphindb"), "openmldb_server",
      List.of("openmldb"), "openmldb_upgrade", List.of("openmldb"));

  @Test
  void aFindingWithALiteralCodeComesFromACheck() {
    assertEquals(List.of(), calls(call -> call.callee().span().text().matches("(report\\.)?Finding")
        && call.arguments().getFirst().value() instanceof Expression.Template));
  }

  @Test
  void aCheckNamesItsCodeAndConditionAsLiterals() {
    assertEquals(List.of(), calls(call -> call.callee().span().text().equals("report.check")
        && DeclaredCheck.of("", call).isEmpty()));
  }

  @Test
  void aCheckHasASentenceAndAdvice() {
    assertEquals(List.of(),
        CHECKS.stream().filter(check -> !check.about().matches("([A-Z0-9`]|upg|etcd|systemd|apt|dnf)[^|]*[^.|]")
            || check.advice().filter(String::isEmpty).isPresent()).toList());
  }

  @Test
  void everyReleasedCodeIsStillKnown() {
    var known = CHECKS.stream().map(DeclaredCheck::code).collect(Collectors.toSet());
    var released = Resources.text("/released-findings.txt").lines().filter(line -> !line.startsWith("#"));
    assertEquals(List.of(), released.filter(code -> !code.equals(FindingCode.MAY_BE_DOWN)
        && FindingCode.named(code).stream().noneMatch(known::contains)).toList());
  }

  /** A recorded case or a test class must name the code. For a database's check, its path or its text must name that database too. */
  @Test
  void everyCheckHasACase() {
    var tests = Stream.of(Golden.files(Programs.RESOURCES.resolve("stdlib"), ".case"),
        Golden.files(Programs.ROOT.resolve("tests/src/test/java"), "Test.java")).flatMap(List::stream)
        .map(TestFile::read).toList();
    assertEquals(List.of(), CHECKS.stream().filter(check -> tests.stream().noneMatch(test -> test.covers(check)))
        .map(check -> check.module() + " " + check.code()).distinct().sorted().toList());
  }

  private record TestFile(String place, Set<String> words) {
    static TestFile read(Path file) {
      var text = Golden.read(file);
      var place = Programs.ROOT.relativize(file) + (file.toString().endsWith(".java") ? text : "");
      return new TestFile(plain(place),
          WORD.matcher(text).results().map(word -> word.group()).collect(Collectors.toSet()));
    }

    boolean covers(DeclaredCheck check) {
      var databases = databases(check);
      return words.contains(check.code())
          && (databases.isEmpty() || databases.stream().anyMatch(database -> place.contains(plain(database))));
    }

    private static String plain(String text) {
      return text.toLowerCase(Locale.ROOT).replace("_", "");
    }
  }

  static Stream<String> pages() {
    return CHECKS.stream().flatMap(ChecksTest::pagesOf).distinct().sorted();
  }

  @ParameterizedTest
  @MethodSource("pages")
  void thePageHasTheTableOfItsChecks(String page) {
    var rows = CHECKS.stream().filter(check -> pagesOf(check).anyMatch(page::equals)).map(ChecksTest::row).distinct()
        .collect(Collectors.joining());
    var text = Golden.read(PLAYBOOKS.resolve(page));
    var table = TABLE.matcher(text);
    assertEquals(1, table.results().count(), page + " needs one table that begins with\n" + HEADER);
    Golden.compare(PLAYBOOKS.resolve(page), table.replaceFirst(found -> Matcher.quoteReplacement(HEADER + rows)));
  }

  private static String row(DeclaredCheck check) {
    var acceptance = switch (check.acceptance()) {
      case YES -> "yes";
      case NO -> "no";
      case DEPENDS -> "if the refusal says so";
    };
    return "| `" + check.code() + "` | " + check.about() + " | " + acceptance + " |\n";
  }

  private static Stream<String> pagesOf(DeclaredCheck check) {
    if (check.module().equals("patroni_major")) {
      return Stream.of("patroni/major-upgrade.md");
    }
    var databases = databases(check);
    return databases.isEmpty() ? Stream.of(COMMON) : databases.stream().map(database -> database + "/README.md");
  }

  /** Empty for a check that all databases have. */
  private static List<String> databases(DeclaredCheck check) {
    boolean isDatabase = Files.exists(PLAYBOOKS.resolve(check.module()).resolve("upgrade.upg"));
    return isDatabase ? List.of(check.module()) : SHARED.getOrDefault(check.module(), List.of());
  }

  private static List<String> calls(Predicate<Expression.Call> isWrong) {
    var places = new ArrayList<String>();
    LIBRARY.libraryModules().forEach(module -> Children.walk(LIBRARY.load(module).unit(), node -> {
      if (node instanceof Expression.Call call && isWrong.test(call)) {
        places.add(call.span().toString());
      }
    }));
    return places;
  }
}
