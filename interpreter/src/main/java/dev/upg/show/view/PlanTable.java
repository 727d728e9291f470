package dev.upg.show.view;

import dev.upg.language.diagnostic.Cells;
import dev.upg.language.diagnostic.Names;
import dev.upg.run.plan.PlannedServer;
import dev.upg.show.view.Screen.Style;
import dev.upg.show.view.Table.Cell;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/** The table that a plan begins with. A column that nobody has a value for is left out. */
final class PlanTable {
  /** With more servers, neighbors that differ only in name and turn share a row, unless all are asked for. */
  private static final int MOST_ROWS = 12;
  private static final int NAMES_IN_ROW = 3;

  private record Column(String head, Function<List<PlannedServer>, Cell> cell) {}

  private static final List<Column> COLUMNS = List.of(new Column("turn", PlanTable::turns),
      new Column("server", PlanTable::names), new Column("role", row -> plain(row.getFirst().role())),
      new Column("now", row -> now(row.getFirst())),
      new Column("afterwards", row -> plain(row.getFirst().afterwards().orElse(""))),
      new Column("", row -> new Cell(reason(row.getFirst()), Style.DIM)));

  private PlanTable() {}

  static List<String> lines(List<PlannedServer> servers, Screen screen, boolean whole) {
    var rows = whole || servers.size() <= MOST_ROWS ? servers.stream().map(List::of).toList() : folded(servers);
    var columns = COLUMNS.stream()
        .filter(column -> rows.stream().anyMatch(row -> !column.cell().apply(row).text().isEmpty())).toList();
    var table = new Table(columns.stream().map(Column::head).toArray(String[]::new));
    rows.forEach(row -> table.row(columns.stream().map(column -> column.cell().apply(row)).toArray(Cell[]::new)));
    return table.lines(screen, Integer.MAX_VALUE);
  }

  private static List<List<PlannedServer>> folded(List<PlannedServer> servers) {
    var rows = new ArrayList<List<PlannedServer>>();
    for (var server : servers) {
      if (rows.isEmpty() || !facts(rows.getLast().getFirst()).equals(facts(server))) {
        rows.add(new ArrayList<>());
      }
      rows.getLast().add(server);
    }
    return rows.stream()
        .flatMap(row -> row.size() > NAMES_IN_ROW ? Stream.of(row) : row.stream().map(List::of)).toList();
  }

  private static List<Object> facts(PlannedServer server) {
    return List.of(server.role(), server.now(), server.afterwards(), server.isDown(), server.leftOut());
  }

  private static Cell turns(List<PlannedServer> row) {
    var ends = Stream.of(row.getFirst(), row.getLast()).map(PlannedServer::turn).flatMap(Optional::stream).distinct();
    return Cell.of(String.join("-", ends.map(String::valueOf).toList()));
  }

  private static Cell names(List<PlannedServer> row) {
    return plain(Names.of(row.stream().map(PlannedServer::node).toList(), NAMES_IN_ROW));
  }

  private static Cell now(PlannedServer server) {
    return server.isDown()
        ? new Cell(server.now().map(version -> Cells.oneLine(version) + ", down").orElse("down"), Style.RED)
        : plain(server.now().orElse(""));
  }

  private static String reason(PlannedServer server) {
    return server.leftOut().map(reason -> switch (reason) {
      case GIVEN_UP -> "no turn: given up";
      case OUTSIDE_LIMIT -> "no turn: outside --limit";
      case NOT_ROLLED_BACK -> "no turn in this rollback";
      case UP_TO_DATE -> "no turn: up to date";
      case SKIPPED -> "no turn: skipped";
    }).orElse("");
  }

  private static Cell plain(String text) {
    return Cell.of(Cells.oneLine(text));
  }
}
