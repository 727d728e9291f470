package dev.upg.clusters.openmldb.client;

import dev.upg.clusters.openmldb.model.Build;
import dev.upg.clusters.openmldb.model.Component;
import dev.upg.clusters.openmldb.model.Health;
import dev.upg.clusters.openmldb.model.OpenmldbModel;
import dev.upg.clusters.openmldb.model.Replica;
import dev.upg.clusters.openmldb.model.Role;
import dev.upg.clusters.openmldb.model.Table;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** The results of the statements that tell how a cluster is. */
public record SqlViews(OpenmldbModel model, ZoneId zone) {
  private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm:ss");
  private static final String NULL = "NULL";
  private static final String CONNECT_TIME = "Connect_time";

  /** A statement's result. All columns are text, except for the time at which a component connected. */
  public record Result(List<String> columns, List<? extends List<?>> rows) {
    /** Of the columns, as the apiserver reports them. */
    public List<String> types() {
      return columns.stream().map(column -> column.equals(CONNECT_TIME) ? "Timestamp" : "String").toList();
    }

    /** The rows as text, with their timestamps in this form. */
    public List<List<Object>> cells(Function<Instant, Object> form) {
      return rows.stream().map(row -> row.stream()
          .map(cell -> cell instanceof Instant time ? form.apply(time) : cell.toString()).toList()).toList();
    }
  }

  private Result components() {
    var rows = new ArrayList<List<?>>();
    model.tablets().forEach(view -> rows.add(
        List.of(view.endpoint(), "tablet", view.since(), view.isHealthy() ? "online" : "offline", NULL)));
    var nameservers = model.registeredNameservers();
    nameservers.forEach(one -> rows.add(List.of(one.endpoint(), "nameserver", one.connected(), "online",
        one == nameservers.getFirst() ? "master" : "standby")));
    model.of(Role.TASKMANAGER).stream().filter(Component::isRegistered)
        .forEach(one -> rows.add(List.of(one.endpoint(), "taskmanager", one.connected(), "online", NULL)));
    return new Result(List.of("Endpoint", "Role", CONNECT_TIME, "Status", "Ns_role"), rows);
  }

  static String time(Instant moment, ZoneId zone) {
    return LocalDateTime.ofInstant(moment, zone).format(TIME);
  }

  Result databases() {
    return new Result(List.of("Databases"), model.databases().stream().map(List::of).toList());
  }

  /**
   * @param like pattern of database names
   * @param database the current one, or empty: all that aren't internal
   * @param build of the client, which names the columns
   */
  Result tableStatus(Optional<String> like, String database, Build build) {
    var columns = List.of("Table_id", "Table_name", "Database_name", "Storage_type", "Rows", "Memory_data_size",
        "Disk_data_size", "Partition", "Partition_unalive", "Replica", "Offline_path", "Offline_format",
        build.isAtLeast("0.8.2") ? "Offline_symbolic_paths" : "Offline_deep_copy", "Warnings");
    if (model.leader().isEmpty()) {
      return new Result(columns, List.of());
    }
    var pattern = like.map(SqlViews::pattern);
    return new Result(columns, model.tables().stream()
        .filter(table -> pattern.map(one -> one.matcher(table.db()).matches())
            .orElse(database.isEmpty() ? !table.isInternal() : table.db().equals(database)))
        .map(this::status).toList());
  }

  private static Pattern pattern(String like) {
    return Pattern.compile(like.chars().mapToObj(Character::toString)
        .map(one -> one.equals("%") ? ".*" : one.equals("_") ? "." : Pattern.quote(one)).collect(Collectors.joining()));
  }

  private List<?> status(Table table) {
    long rows = 0;
    long disk = 0;
    for (var partition : table.partitions()) {
      rows += table.rows(partition.leader().map(Replica::offset).orElse(0L));
      disk += partition.diskUsed();
    }
    return List.of(table.tid(), table.name(), table.db(), table.onDisk() ? "hdd" : "memory", rows,
        rows * table.rowBytes(), disk, table.partitions().size(), Health.unalive(table), table.replicaNum(), NULL, NULL,
        NULL, String.join("\n", model.health().warnings(table)));
  }

  /** Operations as jobs, which are all of all databases. */
  Result nameserverJobs() {
    return jobs(model.ops().stream()
        .map(op -> List.of(String.valueOf(op.id()), op.type().word(), op.status().job(), time(op.start()),
            time(op.end()), NULL, NULL, NULL, NULL, op.table().db(), op.table().name(),
            String.valueOf(op.partition().id().pid()), op.currentTask(), "NameServer"))
        .toList());
  }

  private String time(Optional<Instant> moment) {
    return moment.map(at -> time(at, zone)).orElse(NULL);
  }

  private static Result jobs(List<List<String>> rows) {
    return new Result(List.of("job_id", "job_type", "state", "start_time", "end_time", "parameter", "cluster",
        "application_id", "error", "db", "name", "pid", "cur_task", "component"), rows);
  }

  /** The result of a statement; empty: the practice cluster doesn't know it. */
  public Optional<Result> run(String statement, String database, Build build) {
    var text = statement.strip().replaceFirst(";$", "").strip();
    var words = text.toLowerCase(Locale.ROOT).replaceAll("\\s+", " ");
    if (words.startsWith("show table status")) {
      var quoted = Pattern.compile("'([^']*)'").matcher(text);
      return Optional
          .of(tableStatus(quoted.find() ? Optional.of(quoted.group(1)) : Optional.empty(), database, build));
    }
    var counted = Pattern.compile("select count\\(.*\\) from (?:\\w+\\.)?(\\w+)").matcher(words);
    if (counted.matches()) {
      model.countRows(counted.group(1));
    }
    return switch (words) {
      case "show components" -> Optional.of(components());
      case "show databases" -> Optional.of(databases());
      // The practice cluster has no jobs of the taskmanager.
      case "show jobs", "show jobs from taskmanager" -> Optional.of(jobs(List.of()));
      case "show jobs from nameserver" -> build.isAtLeast("0.8.1") ? Optional.of(nameserverJobs()) : Optional.empty();
      default -> Optional.empty();
    };
  }
}
