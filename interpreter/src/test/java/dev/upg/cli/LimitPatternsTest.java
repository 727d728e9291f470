package dev.upg.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.upg.cli.terminal.Exit;
import java.io.IOException;
import java.nio.file.Files;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LimitPatternsTest extends InProject {
  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      !db-1          | db-2 db-3
      !db-3,db*      | db-1 db-2
      db:&east:!db-2 | db-3
      e?st           | db-2 db-3
      ~.*[13]        | db-1 db-3
      db-[!2]        | db-1 db-3
      db[0:1]        | db-1 db-2
      db[0]:east[-1] | db-1 db-3
      all:!db[1:]    | db-1
      """)
  void selectsAsAnsibleDoes(String pattern, String nodes) {
    assertEquals(nodes, shown("-i hosts.ini --limit " + pattern));
  }

  @ParameterizedTest
  @CsvSource({"!db-11,Unknown node or group `db-11`", "web*,matches no node", "db[7],matches no node",
      "db-1:&east,selects no node",
      "~(,Invalid pattern", "!,empty name", ":,Unknown node", "@gone,not found", "@/dev/null,names no node"})
  void refusesWhatSelectsNothing(String pattern, String message) {
    expect(Exit.REFUSED, "run show.upg -i hosts.ini --limit " + pattern, message);
  }

  @Test
  void aSavedPlanKeepsTheContentsOfAFile() throws IOException {
    var file = write("site.retry", "\uFEFFdb-1\r\n\r\ndb-3\r\n");
    expect(Exit.FINE, "plan show.upg -i hosts.ini --out a.upgplan --limit @" + file);
    Files.delete(file);
    assertFalse(expect(Exit.FINE, "run a.upgplan", "<<db-1>>", "<<db-3>>").contains("<<db-2>>"));
  }
}
