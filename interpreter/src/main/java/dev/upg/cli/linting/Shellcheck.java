package dev.upg.cli.linting;

import dev.upg.cli.terminal.Environment;
import dev.upg.language.command.CommandText;
import dev.upg.language.command.Placeholder;
import dev.upg.language.compile.Compilation;
import dev.upg.language.diagnostic.Code;
import dev.upg.language.diagnostic.Diagnostic;
import dev.upg.language.source.SourceFile;
import dev.upg.language.tree.Children;
import dev.upg.language.tree.Expression;
import dev.upg.lint.Finding;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/**
 * Shows the texts of commands to shellcheck, many at a time, and finds its remarks' places in the playbooks. Each value put in is
 * a letter there, so that columns stay; remarks about such a word being constant are left out.
 */
public final class Shellcheck {
  /** About words that are constant, or no numbers: in the playbook they are values. */
  private static final String NOT_ABOUT_VALUES = "SC2043,SC2050,SC2078,SC2157,SC2158,SC2160,SC2170,SC2194,SC2288";
  /** For all texts together. It leaves the rest of a minute for the rules, also with 100,000 commands. */
  private static final Duration PATIENCE = Duration.ofSeconds(45);
  /** So many texts a process is shown: enough that its start doesn't count, few enough that something is known when time is over. */
  private static final int AT_ONCE = 200;
  /** A command of nothing but words. */
  private static final Pattern PLAIN = Pattern.compile("[\\w./:@%+, -]+");
  /** Such as the number in {@code key-17}. */
  private static final Pattern NUMBER = Pattern.compile("(?<=[a-zA-Z][-_])\\d+");

  private final Path program;
  private final Environment environment;
  private final Map<String, List<Remark>> remarks;
  /** By what shellcheck is shown: what is said again and again it reads once. */
  private final Map<String, List<Text>> texts = new LinkedHashMap<>();
  /** How many texts weren't checked in time. */
  private final AtomicInteger late = new AtomicInteger();

  private record Text(Path playbook, CommandText command) {}

  /** One of shellcheck's comments, with offsets into the command. */
  record Remark(int start, int end, String number, String message) {}

  /** @param remarks a thread-safe cache by command text, so that a second check covers only the commands that changed */
  Shellcheck(Path program, Environment environment, Map<String, List<Remark>> remarks) {
    this.remarks = remarks;
    this.program = program;
    this.environment = environment;
  }

  /** The program, when it is installed. */
  public static Optional<Path> find(Environment environment) {
    return Stream.of(environment.variable().apply("PATH").orElse("").split(File.pathSeparator))
        .filter(folder -> !folder.isEmpty()).map(folder -> Path.of(folder, "shellcheck")).filter(Files::isExecutable)
        .findFirst();
  }

  /** @param compilation with a module */
  void add(Path playbook, Compilation compilation) {
    Children.walk(compilation.module().orElseThrow().unit(), node -> {
      if (node instanceof Expression.RemoteCommand command && compilation.isHere(command.span())) {
        var text = new CommandText(command);
        texts.computeIfAbsent(shown(text.filled()), any -> new ArrayList<>()).add(new Text(playbook, text));
      }
    });
  }

  /** Of commands that differ only in the numbers of names it says the same. Places stay: a number has as many digits as before. */
  private static String shown(String text) {
    return PLAIN.matcher(text).matches()
        ? NUMBER.matcher(text).replaceAll(number -> "1".repeat(number.end() - number.start()))
        : text;
  }

  /** By file. What keeps shellcheck from working is told, and nothing else is held up by it. */
  Map<Path, List<Finding>> findings() {
    if (!texts.isEmpty()) {
      remarks.keySet().retainAll(texts.keySet());
    }
    var all = texts.keySet().stream().filter(text -> !remarks.containsKey(text)).toList();
    var batches = IntStream.range(0, (all.size() + AT_ONCE - 1) / AT_ONCE)
        .mapToObj(i -> all.subList(i * AT_ONCE, Math.min(all.size(), (i + 1) * AT_ONCE))).toList();
    long end = System.nanoTime() + PATIENCE.toNanos();
    var problems = batches.parallelStream().map(batch -> check(batch, end)).toList();
    problems.stream().flatMap(Optional::stream).findFirst()
        .ifPresent(problem -> environment.err().println("upg: can't run shellcheck: " + problem));
    if (late.get() > 0) {
      environment.err().println("upg: shellcheck timed out after " + PATIENCE.toSeconds() + "s; " + late + " of "
          + all.size() + " distinct commands were not checked");
    }
    var found = new LinkedHashMap<Path, List<Finding>>();
    texts.forEach((shown, uses) -> {
      for (var remark : remarks.getOrDefault(shown, List.of())) {
        uses.stream().filter(text -> !isTold(remark, text.command)).forEach(
            text -> found.computeIfAbsent(text.playbook, any -> new ArrayList<>()).add(finding(remark, text.command)));
      }
    });
    return found;
  }

  /** Returns why shellcheck couldn't run, if so. */
  private Optional<String> check(List<String> batch, long end) {
    if (System.nanoTime() - end > 0) {
      late.addAndGet(batch.size());
      return Optional.empty();
    }
    var byName = new LinkedHashMap<String, String>();
    try {
      var folder = Files.createTempDirectory("upg-lint");
      try {
        for (var text : batch) {
          var name = "%05d.sh".formatted(byName.size());
          byName.put(name, text);
          Files.writeString(folder.resolve(name), text);
        }
        var process = process(folder, byName.keySet());
        if (!process.waitFor(end - System.nanoTime(), TimeUnit.NANOSECONDS)) {
          process.destroyForcibly().waitFor();
          late.addAndGet(batch.size());
          return Optional.empty();
        }
        var found = read(process.exitValue(), Files.readString(folder.resolve("out")), byName);
        batch.forEach(text -> remarks.put(text, found.getOrDefault(text, List.of())));
        return Optional.empty();
      } finally {
        for (var name : byName.keySet()) {
          Files.deleteIfExists(folder.resolve(name));
        }
        Files.deleteIfExists(folder.resolve("out"));
        Files.delete(folder);
      }
    } catch (IOException e) {
      return Optional.of(e.getMessage());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return Optional.of("interrupted");
    }
  }

  private Process process(Path folder, Set<String> names) throws IOException {
    var words = new ArrayList<>(List.of(program.toString(), "--norc", "--format=json1", "--shell=sh",
        "--severity=warning", "--exclude=" + NOT_ABOUT_VALUES));
    words.addAll(names);
    return new ProcessBuilder(words).directory(folder.toFile()).redirectErrorStream(true)
        .redirectInput(ProcessBuilder.Redirect.from(new File("/dev/null")))
        .redirectOutput(folder.resolve("out").toFile()).start();
  }

  /** When it has nothing to say, nothing that reads JSON is loaded. */
  private static Map<String, List<Remark>> read(int status, String out, Map<String, String> byName)
      throws IOException {
    if (status > 1) {
      throw new IOException("it exited with status " + status + ": " + out.lines().findFirst().orElse("no message"));
    }
    return status == 0 ? Map.of() : read(Json.parse(out), byName);
  }

  /** A class of its own, because Java loads the exceptions that a class catches together with that class. */
  private static final class Json {
    static JsonNode parse(String text) throws IOException {
      try {
        return new ObjectMapper().readTree(text);
      } catch (JacksonException e) {
        throw new IOException(e.getOriginalMessage(), e);
      }
    }
  }

  private static Map<String, List<Remark>> read(JsonNode answer, Map<String, String> byName) {
    var found = new HashMap<String, List<Remark>>();
    for (var remark : answer.path("comments")) {
      var text = byName.get(remark.path("file").asString());
      // upg runs commands in a shell that has pipefail; see node/detect.sh.
      if (text != null && !remark.path("message").asString().contains("option pipefail")) {
        int start = offset(text, remark.path("line").asInt(1), remark.path("column").asInt(1));
        int end = offset(text, remark.path("endLine").asInt(1), remark.path("endColumn").asInt(1));
        found.computeIfAbsent(text, any -> new ArrayList<>()).add(new Remark(start, Math.max(start, end),
            "SC" + remark.path("code").asString(), remark.path("message").asString().replaceAll("\\.$", "")));
      }
    }
    return found;
  }

  /** What `{{ version }}` is, a rule of our own says; to a shell it is four braces. */
  private static boolean isTold(Remark remark, CommandText command) {
    return Placeholder.in(command.text()).stream().anyMatch(placeholder -> placeholder.covers(remark.start));
  }

  private static Finding finding(Remark remark, CommandText command) {
    return new Finding(Diagnostic.warning(Code.SHELLCHECK, "shellcheck: " + remark.message,
        command.span(remark.start, remark.end), remark.number)
        .note("https://www.shellcheck.net/wiki/" + remark.number));
  }

  /** Of a line and column, both from 1; the end of the text for what is beyond it. */
  private static int offset(String text, int line, int column) {
    var file = new SourceFile("", text);
    return Math.min(text.length(), file.lineStart(Math.clamp(line, 1, file.lineCount())) + column - 1);
  }
}
