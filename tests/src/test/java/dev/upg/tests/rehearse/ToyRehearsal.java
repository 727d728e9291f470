package dev.upg.tests.rehearse;

import dev.upg.clusters.script.ScriptFiles;
import dev.upg.language.compile.Compiler;
import dev.upg.language.library.Library;
import dev.upg.language.source.SourceFile;
import dev.upg.practice.PracticeClusters;
import dev.upg.practice.PracticeFolders;
import dev.upg.practice.PracticeShape;
import dev.upg.rehearse.RehearsalListener;
import dev.upg.rehearse.RehearsalRequest;
import dev.upg.rehearse.RehearsalResult;
import dev.upg.rehearse.engine.Rehearser;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;

/** Rehearses a few statements on a copy of the tutorial's practice directory. */
final class ToyRehearsal {
  static final String ROLL = "foreach node in kv { restart(node); wait until healthy(kv) every 200ms timeout 1m }";
  static final String CAREFUL = "with balancer_off(kv[0]) { " + ROLL + " }";

  private final Path directory;
  private final Path practice;
  private List<String> limit = List.of();
  private String uses = "";

  ToyRehearsal(Path directory) throws IOException {
    this.directory = directory;
    this.practice = directory.resolve("practice");
    ScriptFiles.run("cp", "-R", System.getProperty("upg.root") + "/playbooks/tutorial/practice", practice.toString());
  }

  Path file(String name) {
    return practice.resolve(name);
  }

  void describe(String lines) throws IOException {
    Files.writeString(file("cluster.yml"), lines + "\n", StandardOpenOption.APPEND);
  }

  /** Writes a module, which the playbook imports. */
  void use(String name, String declarations) throws IOException {
    Files.writeString(directory.resolve(name + ".upg"), "module " + name + "\n" + declarations);
    uses += "\nuse \"./" + name + ".upg\" as " + name;
  }

  /** Gives the store a leader, which is kv-3 at first. */
  void addLeader() throws IOException {
    Files.writeString(file("install"), "echo kv-3 > ../leader\n", StandardOpenOption.APPEND);
    Files.writeString(file("leads"), "#!/bin/sh\ngrep -x \"$HOST\" ../leader\n");
    Files.writeString(file("move-leader"), "#!/bin/sh\n\"$PRACTICE/leads\" && echo \"$SUCCESSOR\" > ../leader\n");
  }

  /** Gives each server a process, whose ID is in the file {@code pid}. The server is down while that is suspended. */
  void addProcesses() throws IOException {
    Files.writeString(file("cluster.yml"), Files.readString(file("cluster.yml")).replace("model: true", ""));
    Files.delete(file("write"));
    Files.delete(file("read"));
    Files.writeString(file("start"), "sleep 3600 > /dev/null 2>&1 &\necho $! > pid\n", StandardOpenOption.APPEND);
    Files.writeString(file("kv"), Files.readString(file("kv")).replace("[ -e running ]",
        "[ -e running ] && ! grep -q ') T ' /proc/$(cat pid)/stat"));
  }

  void limit(String... nodes) {
    limit = List.of(nodes);
  }

  RehearsalResult run(String statements, int points, String... only) throws IOException {
    return new Rehearser(request(statements, 1, points, only), new RehearsalListener() {}).execute();
  }

  RehearsalRequest request(String statements, long seed, int points, String... only) throws IOException {
    var file = directory.resolve("kv.upg");
    var preamble = Files.readString(Path.of("src/test/resources/rehearse/engine/preamble.txt"));
    var text = preamble.replaceFirst("\n", uses + "\n") + statements + "\n";
    var compilation = new Compiler(Library.standard()).compile(new SourceFile("kv.upg", text), file);
    var program = compilation.program().orElseThrow(() -> new AssertionError(compilation.diagnostics()));
    var database = PracticeClusters.in(practice,
        new PracticeFolders.Context(directory, name -> Optional.ofNullable(System.getenv(name)), line -> {}));
    var playbook = new RehearsalRequest.Playbook(program, file, Map.of(), limit, Map.of(), Optional.empty());
    return new RehearsalRequest(playbook, List.of(), database,
        PracticeShape.USUAL, List.of(),
        new RehearsalRequest.Selection(seed, 0, List.of(only), OptionalInt.of(points), Optional.empty()), 1, directory,
        Optional.empty(), Optional.empty());
  }
}
