package dev.upg.tests.dolphindb;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.upg.clusters.dolphindb.script.Versions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** The DolphinDB page lists every server function that the library and the playbooks call or advise, and the model agrees with it. */
class ServerFunctionsTest {
  private static final Path ROOT = Path.of(System.getProperty("upg.root"));
  private static final String LIBRARY = "stdlib/src/main/resources/upg/";
  /** A call, a partial application, or a function passed to {@code pnodeRun} or {@code rpc}. */
  private static final Pattern CALL = Pattern
      .compile("(?<![\\\\\\w])([a-z]\\w*)[({]|(?<=pnodeRun\\(|rpc\\([^,]{1,40}, )([a-z]\\w*)");
  private static final Pattern ROW = Pattern.compile("(?m)^\\| (`.*?) \\| .*? \\| (\\d[\\d.]*|unknown) \\| .* \\|$");

  @Test
  void thePageListsExactlyTheFunctionsInUse() throws IOException {
    var used = new TreeSet<String>();
    for (var folder : List.of(LIBRARY + "dolphindb", LIBRARY + "compat", "playbooks/dolphindb")) {
      try (var files = Files.list(ROOT.resolve(folder))) {
        for (var file : files.filter(one -> ROOT.relativize(one).toString().matches(".*dolphindb.*[.]upg")).toList()) {
          used.addAll(functionsIn(Files.readString(file)));
        }
      }
    }
    // The vendor's API calls these when it connects.
    used.addAll(List.of("login", "getDynamicPublicKey", "scramClientFirst", "isNodeInitialized"));
    assertEquals(listed().keySet(), used);
  }

  @Test
  void functionsAreFoundOnlyInTheTextOfStrings() {
    assertEquals(Set.of("a", "b", "c", "d", "e", "rpc", "pnodeRun"), functionsIn("""
        # "comment()"
        ask(own(), "a(${own("b()")}) \\"x\\" c{1}")
        ask("rpc(`node, d) pnodeRun(e)", \"""shell()\""")
        """));
  }

  @Test
  void theModelHasAFunctionOnlyFromTheListedVersion() throws IOException {
    listed().forEach((function, known) -> {
      for (var version : List.of("2.00.7.4", "2.00.8.12", "3.00.1", "3.00.2", "3.00.4", "3.00.5")) {
        if (!known.equals("unknown")) {
          assertEquals(Versions.atLeast(version, known), Versions.has(version, function), function + " in " + version);
        }
      }
    });
  }

  /** Each function, with the oldest version known to have it. */
  private static Map<String, String> listed() throws IOException {
    var listed = new TreeMap<String, String>();
    ROW.matcher(Files.readString(ROOT.resolve("playbooks/dolphindb/README.md"))).results()
        .forEach(row -> Pattern.compile("`(\\w+)`").matcher(row.group(1)).results()
            .forEach(name -> listed.put(name.group(1), row.group(2))));
    return listed;
  }

  /** Skips comments, interpolations, and multi-line strings, which hold shell scripts. */
  private static Set<String> functionsIn(String source) {
    var code = source.replaceAll("(?m)^ *#.*|(?s)\"\"\".*?\"\"\"", "");
    var text = new StringBuilder();
    // Odd inside a string, even in code. No interpolation in these files contains braces of its own.
    int depth = 0;
    for (int i = 0; i < code.length(); i++) {
      char next = code.charAt(i);
      if (depth % 2 == 0) {
        depth += next == '"' ? 1 : next == '}' && depth > 0 ? -1 : 0;
      } else if (next == '"' || code.startsWith("${", i)) {
        depth += next == '"' ? -1 : 1;
        text.append(' ');
      } else if (next == '\\') {
        text.append(next).append(code.charAt(++i));
      } else {
        text.append(next);
      }
    }
    assertEquals(0, depth, "unbalanced string");
    var names = new TreeSet<String>();
    CALL.matcher(text).results().forEach(call -> names.add(call.group(call.group(1) == null ? 2 : 1)));
    return names;
  }
}
