package dev.upg.cli.commands;

import dev.upg.cli.terminal.Environment;
import dev.upg.cli.terminal.Exit;
import dev.upg.language.compile.Compiler;
import dev.upg.language.library.Library;
import dev.upg.language.source.FileErrors;
import dev.upg.language.source.SourceFile;
import dev.upg.transport.host.ShellQuote;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/** {@code upg new database NAME}: copies the resources in {@code new/database} to a directory. */
record NewDatabase(Environment environment, Path directory) {
  /** What the templates call the database. */
  private static final String PLACEHOLDER = "mydb";
  private static final List<String> PLAYBOOKS = List.of("check.upg", "upgrade.upg", "restart.upg", "rollback.upg");
  private static final List<String> OTHERS = List.of("inventory.ini", "tests/hosts.ini",
      "tests/healthy.case", "tests/server-down.case", "practice/cluster.yml", "practice/rollback.yml",
      "practice/assemble", "practice/install", "practice/start", "practice/check", "practice/write", "practice/read",
      "practice/leads", "practice/move-leader", "practice/faults/never-starts", "practice/faults/slow",
      "practice/toy/toyd", "practice/toy/toyctl");

  int create() {
    var name = Optional.ofNullable(environment.resolve(directory).toAbsolutePath().normalize().getFileName())
        .map(Path::toString).orElse("");
    var module = name.toLowerCase(Locale.ROOT).replaceAll("[-. ]", "_");
    if (!module.matches("[a-z][a-z0-9_]*")) {
      return environment.refuse("`" + name + "` can't be the name of a module\n"
          + "Start with a letter, and use only a-z, digits and `_`, as in `upg new database mariadb`.");
    }
    var files = files(module);
    if (!compiles(files)) {
      return environment.refuse("`" + module + "` can't be the name of a module, because upg or the playbooks use it\n"
          + "Choose another name, such as `" + module + "_db`.");
    }
    var obstacle = files.keySet().stream().map(directory::resolve)
        .flatMap(file -> NewCommand.obstacle(file, environment).stream()).findFirst();
    if (obstacle.isPresent()) {
      return environment.refuse(obstacle.get());
    }
    try {
      NewCommand.writeLintSettings(environment.resolve(directory).toAbsolutePath().normalize());
      write(files);
    } catch (IOException e) {
      return environment.refuse(NewCommand.unwritable(directory, FileErrors.reason(e)));
    }
    environment.out().print(NewCommand.template("database.txt").replace(PLACEHOLDER, module).replace("@DIRECTORY@",
        ShellQuote.word(directory.toString())));
    return Exit.FINE;
  }

  private static Map<String, String> files(String module) {
    var files = new LinkedHashMap<String, String>();
    for (var names : List.of(PLAYBOOKS, List.of(PLACEHOLDER + ".upg"), OTHERS)) {
      names.forEach(name -> files.put(name.replace(PLACEHOLDER, module),
          NewCommand.template("database/" + name).replace(PLACEHOLDER, module)));
    }
    return files;
  }

  private static boolean compiles(Map<String, String> files) {
    var compiler = new Compiler(Library.standard(), files);
    return PLAYBOOKS.stream().allMatch(
        name -> compiler.compile(new SourceFile(name, files.getOrDefault(name, "")), Path.of(name)).program()
            .isPresent());
  }

  private void write(Map<String, String> files) throws IOException {
    for (var file : files.entrySet()) {
      var path = environment.resolve(directory.resolve(file.getKey()));
      Files.createDirectories(path.resolveSibling(""));
      Files.writeString(path, file.getValue(), StandardOpenOption.CREATE_NEW);
      if (file.getValue().startsWith("#!") && !path.toFile().setExecutable(true, false)) {
        throw new IOException("can't make `" + file.getKey() + "` executable");
      }
    }
  }
}
