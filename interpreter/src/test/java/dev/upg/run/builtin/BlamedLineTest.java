package dev.upg.run.builtin;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class BlamedLineTest {
  private static final List<String> FILE = List.of("port 1", "maxmemroy 1gb", "}");

  /** A semicolon separates the lines of the log. */
  @ParameterizedTest
  @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
      Reading the configuration file, at line 2;>>> 'maxmemroy 1gb' | 2
      Loading /etc/db.conf;yaml: line 3: did not find expected key  | 3
      /etc/db.conf:1: unknown option                                | 1
      error in db.conf, line 4                                      |
      error in db.conf, line 0                                      |
      Reading the configuration file, at line 2;>>> 'included 1'    |
      users.acl, line 3: unexpected }                               |
      Loading db.conf;started;start.sh: line 1: not found           |
      db.conf: deadline 2                                           |
      """)
  void aLineCountsOnlyIfTheLogTiesItToTheFile(String log, Integer line) {
    assertEquals(Optional.ofNullable(line), BlamedLine.in(FILE, "db.conf", List.of(log.split(";", -1))));
  }
}
