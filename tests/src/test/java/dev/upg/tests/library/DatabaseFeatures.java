package dev.upg.tests.library;

import dev.upg.Golden;
import dev.upg.cli.files.ReadyMade;
import dev.upg.language.check.CheckedFunction;
import dev.upg.language.check.CheckedModule;
import dev.upg.language.check.CheckedProgram;
import dev.upg.language.check.Reach;
import dev.upg.language.meaning.Term;
import dev.upg.language.tree.Children;
import dev.upg.language.tree.Docs;
import dev.upg.language.tree.Expression;
import dev.upg.language.tree.Foreach;
import dev.upg.language.tree.Statement;
import dev.upg.practice.PracticeClusters;
import dev.upg.tests.check.Programs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The features of one database, read from its compiled playbooks and its module. No rule here names a database. A
 * feature counts if the module supplies it and the playbooks can reach it; whether it works is for other tests.
 */
final class DatabaseFeatures {
  private static final List<String> JOBS = List.of("check", "upgrade", "restart", "rollback");
  private static final List<String> CHANGING = List.of("upgrade", "restart", "rollback");
  private static final String YES = "yes";
  private static final String NO = "no";

  private final Path directory;
  private final Map<String, CheckedProgram> programs = new HashMap<>();
  private final Map<String, Reach> reached = new HashMap<>();

  private DatabaseFeatures(Path directory) {
    this.directory = directory;
  }

  /** A database is a directory of {@code playbooks} that has an example inventory, and a module of the same name. */
  static List<DatabaseFeatures> all() throws IOException {
    var library = Programs.ROOT.resolve("stdlib/src/main/resources/upg");
    try (var entries = Files.list(Programs.ROOT.resolve("playbooks"))) {
      return entries.filter(entry -> Files.exists(entry.resolve("inventory.example.ini"))
          && Files.isDirectory(library.resolve(entry.getFileName()))).sorted().map(DatabaseFeatures::new).toList();
    }
  }

  String name() {
    return directory.getFileName().toString();
  }

  boolean hasJobs() {
    return listedPlaybooks().containsAll(JOBS);
  }

  boolean discovers() {
    return JOBS.stream().flatMap(job -> program(job).groups().values().stream())
        .allMatch(group -> group.declaration().discovery().isPresent());
  }

  boolean installsPackages() {
    return Stream.of("upgrade", "rollback")
        .allMatch(job -> hasParameter(job, "packages") && reaches(job, "distribution", "install"));
  }

  boolean updatesOs() {
    return Stream.of("upgrade", "restart")
        .allMatch(job -> hasParameter(job, "update_os") && reaches(job, "machine", "reboot"));
  }

  boolean hasLastCheck() {
    return CHANGING.stream().allMatch(job -> reaches(job, "rolling", "last_check"));
  }

  boolean hasVersionTable() {
    return supplies("version_table");
  }

  boolean checksNextStart() {
    return supplies("check_next_start") && hasLastCheck();
  }

  boolean comparesSettings() {
    return (supplies("settings_of") || supplies("settings"))
        && CHANGING.stream().allMatch(job -> reaches(job, "service", "require_unchanged"));
  }

  /** A module that uploads the archive as a plain file installs it itself, without the swap of {@code package}. */
  String archives() {
    if (!hasParameter("upgrade", "archive") || !reaches("upgrade", "package", "replace")) {
      return NO;
    }
    var code = Reach.from(program("upgrade"), entered -> entered.isPlaybook() || entered.equals(module()));
    for (var part : code.parts()) {
      for (var call : Children.all(part.code(), Expression.Call.class)) {
        var term = Term.of(call, part.module());
        if (term.calls(function -> function.qualifiedName().equals("package.send"))
            && term.argument("file").orElseThrow().node().span().text().endsWith("archive")) {
          return "own way";
        }
      }
    }
    return YES;
  }

  String containers() {
    if (CHANGING.stream().allMatch(this::takesContainers)) {
      return YES;
    }
    var others = listedPlaybooks().stream().filter(job -> !JOBS.contains(job) && takesContainers(job)).toList();
    return others.isEmpty() ? NO : "only " + quoted(others);
  }

  /** A module may declare the variable, and then refuse it in a {@code require} of a function that the playbook calls. */
  private boolean takesContainers(String job) {
    for (var group : program(job).groups().values()) {
      if (group.type().variables().keySet().stream().noneMatch(variable -> variable.endsWith("container"))) {
        return false;
      }
    }
    for (var function : ownCode(job).functions()) {
      for (var require : Children.all(function.declaration(), Statement.Require.class)) {
        if (Term.of(require.condition(), function.module()).parts().stream()
            .anyMatch(part -> part.isField("container"))) {
          return false;
        }
      }
    }
    return true;
  }

  String trial() {
    if (supplies("check_program") && reaches("upgrade", "rolling", "try_release")) {
      return YES;
    }
    return calls("upgrade", "require_libraries") ? "libraries only" : NO;
  }

  String backups() {
    return supplies("running_backups") && hasLastCheck() ? YES : NO;
  }

  String atOnce() {
    for (var job : CHANGING) {
      boolean hasParallelLoop = ownCode(job).parts().stream()
          .flatMap(part -> Children.all(part.code(), Foreach.class).stream())
          .anyMatch(loop -> loop.parallel().isPresent() && loop.apartBy().isPresent());
      if (!hasParallelLoop || !hasParameter(job, "at_once")) {
        return NO;
      }
    }
    return YES;
  }

  /**
   * The preflight refuses a given-up member that shares a shard with all others. So it refuses if {@code shards} is
   * missing or can fall back to its default, "the cluster". A module may also report {@code given-up} itself.
   */
  String giveUp() {
    var shards = supplied("shards");
    if (shards.isEmpty() || hasText(Reach.from(shards.get(), module -> true), "the cluster")) {
      return NO;
    }
    boolean refuses = module().suppliedMembers()
        .anyMatch(member -> hasText(Reach.from(member.getValue(), module()::equals), "given-up"));
    return refuses ? NO : YES;
  }

  /** A job repairs if it puts the members that are down into its rollout. */
  String repair() {
    var jobs = CHANGING.stream().filter(this::findsServersThatAreDown).toList();
    if (jobs.isEmpty()) {
      return NO;
    }
    return jobs.equals(CHANGING) ? YES : "only " + quoted(jobs);
  }

  private boolean findsServersThatAreDown(String job) {
    if (ownCode(job).functions().stream().anyMatch(function -> function.signature().name().equals("for_" + job))) {
      return true;
    }
    // Without `for_upgrade`, a module builds the rollout itself, and an upgrade's has no members that are down.
    return !job.equals("upgrade") && supplies("down");
  }

  String leaders() {
    if (supplies("take_over") && reaches("upgrade", "rolling", "restore_leaders")) {
      return YES;
    }
    if (supplies("preferred_leaders")) {
      return "by priority";
    }
    if (playbookCalls("return_leadership") || playbookCalls("leaders_away")) {
      return "of partitions";
    }
    return playbookCalls("rebalance") ? "rebalanced" : NO;
  }

  String finalizing() {
    return supplies("finalize") && playbookCalls("finalize_upgrade") ? YES : NO;
  }

  String practice() {
    if (PracticeClusters.databases().contains(name())) {
      return PracticeClusters.of(name()).isModel() ? "simulated" : "real";
    }
    return Files.exists(directory.resolve("practice/cluster.yml")) ? "real" : NO;
  }

  String morePlaybooks() {
    return quoted(listedPlaybooks().stream().filter(job -> !JOBS.contains(job)).toList());
  }

  /** Those that {@code upg playbooks} lists. */
  private List<String> listedPlaybooks() {
    var listed = new ArrayList<String>();
    for (var file : Golden.files(directory, ".upg")) {
      var job = file.getFileName().toString().replace(".upg", "");
      var doc = new ReadyMade(name() + "/" + job, file).doc();
      if (doc.isPresent() && Docs.isListed(doc.get())) {
        listed.add(job);
      }
    }
    return listed;
  }

  private CheckedProgram program(String job) {
    return programs.computeIfAbsent(job,
        file -> Programs.compile(directory.resolve(file + ".upg")).program().orElseThrow());
  }

  private CheckedModule module() {
    return Objects.requireNonNull(program("upgrade").module().uses().get(name()));
  }

  private boolean hasParameter(String job, String parameter) {
    return program(job).declaredParameters().containsKey(parameter);
  }

  private Optional<CheckedFunction> supplied(String member) {
    return module().suppliedMembers().filter(entry -> entry.getKey().signature().name().equals(member))
        .map(Map.Entry::getValue).findFirst();
  }

  private boolean supplies(String member) {
    return supplied(member).isPresent();
  }

  /** The playbook and those that it imports. The library's functions are listed, but not entered. */
  private Reach ownCode(String job) {
    return Reach.from(program(job), CheckedModule::isPlaybook);
  }

  private Reach allCode(String job) {
    return reached.computeIfAbsent(job, file -> Reach.from(program(file), module -> true));
  }

  private boolean playbookCalls(String wanted) {
    return ownCode("upgrade").functions().stream().anyMatch(function -> function.signature().name().equals(wanted));
  }

  private boolean calls(String job, String wanted) {
    return allCode(job).functions().stream().anyMatch(function -> function.signature().name().equals(wanted));
  }

  /** An interface's module is called "rolling for etcd". */
  private boolean reaches(String job, String module, String wanted) {
    return allCode(job).functions().stream().anyMatch(function -> function.signature().name().equals(wanted)
        && List.of(module, module + " for " + name()).contains(function.module().name()));
  }

  private static boolean hasText(Reach code, String text) {
    return code.parts().stream().flatMap(part -> Children.all(part.code(), Expression.Template.class).stream())
        .anyMatch(template -> template.constant().equals(Optional.of(text)));
  }

  private static String quoted(List<String> jobs) {
    return String.join(", ", jobs.stream().map(job -> "`" + job + "`").toList());
  }
}
