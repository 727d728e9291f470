package dev.upg.run.session;

import dev.upg.language.library.LibrarySource;
import dev.upg.language.source.Lines;
import dev.upg.language.tree.Expression;
import dev.upg.language.tree.Statement;
import dev.upg.run.bind.Bound;
import dev.upg.run.eval.NativeFunction;
import dev.upg.run.journal.Moment.GivenAnswer;
import dev.upg.run.worstcase.WorstCase;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** The questions at which a run stops when nobody is there to answer them. */
final class OpenQuestions {
  private OpenQuestions() {}

  /**
   * @param answers that earlier processes of the run were given: these questions aren't asked again
   * @return what to say before anything is touched; empty when there are none
   */
  static Optional<String> warning(Bound bound, Map<String, NativeFunction> natives, List<GivenAnswer> answers,
      List<String> approved) {
    if (RunIdentity.files(bound).values().stream().noneMatch(text -> text.contains("confirm"))) {
      return Optional.empty();
    }
    var answered = answers.stream().filter(GivenAnswer::yes).map(GivenAnswer::question).collect(Collectors.toSet());
    var open = WorstCase.questions(bound, natives).stream()
        .filter(question -> !answered.contains(text(question)) && !approved.contains(question.id()))
        .map(question -> "  " + question.id() + ": " + Lines.oneLine(text(question)))
        .distinct().toList();
    return open.isEmpty()
        ? Optional.empty()
        : Optional.of("There is no terminal for confirmation prompts. The run will stop if it reaches "
            + (open.size() == 1 ? "this one" : "one of these") + ":\n" + String.join("\n", open)
            + "\nRun upg in a terminal, or confirm in advance: `--approve NAME` for one, `--yes` for all.");
  }

  private static String text(Statement.Confirm question) {
    var message = question.message();
    // The library's text consists mostly of values that aren't known yet.
    if (LibrarySource.contains(message.span()) && question.id().equals("finalize")) {
      return "whether to pass a point of no return";
    }
    if (message instanceof Expression.Template template) {
      return template.outline();
    }
    return LibrarySource.contains(message.span()) ? "a question of the library" : Lines.oneLine(message.span().text());
  }
}
