package dev.upg.cases;

import dev.upg.language.diagnostic.Diagnostic;
import dev.upg.language.diagnostic.Label;
import dev.upg.language.diagnostic.Note;
import dev.upg.language.diagnostic.Renderer;
import dev.upg.run.builtin.Natives;
import dev.upg.run.clock.Clock;
import dev.upg.run.eval.Program;
import dev.upg.run.event.RunEvent;
import dev.upg.run.execute.Cluster;
import dev.upg.run.execute.Operator;
import dev.upg.run.execute.Run;
import dev.upg.run.history.History;
import dev.upg.run.state.Recording;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Runs one case in virtual time, and compares the result with what it expects. */
public final class CaseRun {
  private static final Instant START = Instant.parse("2026-01-01T00:00:00Z");

  private final CaseFile file;
  private final List<String> said = new CopyOnWriteArrayList<>();
  private final List<Diagnostic> failures = new CopyOnWriteArrayList<>();
  private final List<String> questions = new CopyOnWriteArrayList<>();
  private final Run run;

  CaseRun(CaseFile file, ScriptedHosts.Responder responder, UnaryOperator<Program> probing) {
    this.file = file;
    var clock = Clock.virtual(START);
    // Probes go to one node at a time, so that their order is the same in every run.
    run = new Run(probing.apply(new Program(CaseProgram.bind(file), Natives.all(), 1)),
        Cluster.of(new ScriptedHosts(responder, clock)),
        clock, this::on, Operator.answering(this::confirm),
        new Recording(new ListJournal(), History.none(), "test", false));
  }

  /**
   * Returns why the test fails, with secrets masked; empty if it passes.
   *
   * @throws InvalidCase if it can't be run
   */
  public static List<String> problems(CaseFile file) {
    return problems(file, UnaryOperator.identity());
  }

  static List<String> problems(CaseFile file, UnaryOperator<Program> probing) {
    validate(file);
    var script = new Script(file.expectations(), file.one("parallel").isPresent());
    var test = new CaseRun(file, script::respond, probing);
    var result = test.execute();
    // After an unexpected request, the rest of the run says nothing about the playbook.
    var problems = script.unexpected().isEmpty()
        ? Stream.concat(result.stream(), script.unused().stream()).toList()
        : script.unexpected();
    return problems.stream().map(test.run::hideSecrets).toList();
  }

  private static void validate(CaseFile file) {
    file.allowing("playbook", "inventory", "param", "limit", "confirm", "parallel", "do", "run", "value", "says",
        "fails");
    boolean fails = !file.all("fails").isEmpty();
    for (var line : file.settings()) {
      switch (line.word()) {
        case "confirm" -> line.value("yes|no", "`yes` or `no`");
        case "parallel" -> line.value("", "nothing");
        case "fails", "limit", "do" -> line.value(".+", "text");
        case "run" -> {
          line.value(".+", "an expression");
          if (file.settings().stream().anyMatch(other -> other.word().equals("do") && other.number() > line.number())) {
            throw line.invalid("move `run` below the `do` lines");
          }
          if (file.one("value").isPresent() == fails) {
            throw line.invalid("`run` needs either `value TEXT` or `fails TEXT`");
          }
        }
        case "value" -> {
          if (file.one("run").isEmpty()) {
            throw line.invalid("`value` needs `run EXPRESSION`");
          }
        }
        default -> {
        }
      }
    }
    if (file.one("playbook").isEmpty() && file.statements(text -> text).isEmpty()) {
      throw new InvalidCase("nothing to test; add `playbook FILE`, `run EXPRESSION` or `do STATEMENT`");
    }
  }

  private void on(RunEvent event) {
    if (event instanceof RunEvent.Said message) {
      said.add(message.text());
    } else if (event instanceof RunEvent.Failed failed) {
      // Without the advice on resuming, which doesn't apply to a test.
      failures.add(failed.cause());
    }
  }

  private synchronized boolean confirm(String question) {
    questions.add(question);
    return file.all("confirm").stream().skip(questions.size() - 1L).findFirst().equals(Optional.of("yes"));
  }

  /** Returns how the run differs from the settings. */
  List<String> execute() {
    boolean succeeded = run.execute() == RunEvent.Outcome.SUCCEEDED;
    int answers = file.all("confirm").size();
    if (questions.size() > answers) {
      return List.of("add `confirm yes` or `confirm no` for this question: " + questions.get(answers));
    }
    var fails = file.all("fails");
    var shown = failures.stream().map(new Renderer(false)::render).collect(Collectors.joining("\n"));
    if (!succeeded && fails.isEmpty()) {
      return List.of("the run failed:\n" + shown);
    }
    var problems = new ArrayList<String>();
    fails.stream()
        .filter(part -> succeeded || failures.stream().flatMap(CaseRun::texts).noneMatch(text -> text.contains(part)))
        .findFirst().ifPresent(part -> problems
            .add(
                "expected a failure with `" + part + (succeeded ? "`, but the run succeeded" : "`, found:\n" + shown)));
    if (questions.size() < answers) {
      problems.add("`confirm` number " + (questions.size() + 1) + " was never asked");
    }
    compareOutput(problems);
    return List.copyOf(problems);
  }

  /** Not the source lines, which contain the messages of other failures too. */
  private static Stream<String> texts(Diagnostic failure) {
    return Stream.of(Stream.of(failure.code().id(), failure.title()), failure.at().stream().map(Label::text),
        failure.related().stream().map(Label::text), failure.notes().stream().map(Note::text)).flatMap(part -> part);
  }

  private void compareOutput(List<String> problems) {
    file.one("value").ifPresent(value -> {
      var found = said.isEmpty() ? "" : said.removeLast().replace("\n", "\\n");
      if (!found.equals("[" + value + "]")) {
        problems.add("expected the value `" + value + "`, found `" + found.replaceAll("^\\[|]$", "") + "`");
      }
    });
    var expected = String.join("\n", file.all("says"));
    var found = String.join("\n", said).lines().map(String::strip).collect(Collectors.joining("\n"));
    boolean isChecked = !file.all("says").isEmpty() || !file.statements(text -> text).isEmpty();
    if (isChecked && !expected.equals(found)) {
      problems.add("the messages differ\nexpected:" + listed(expected) + "found:" + listed(found));
    }
  }

  private static String listed(String messages) {
    return messages.isEmpty() ? " none\n" : "\n" + Request.prefixed("says", messages);
  }
}
