package dev.upg.run.execute;

import dev.upg.language.diagnostic.Diagnostic;
import dev.upg.language.diagnostic.Note;
import dev.upg.run.event.ClusterStatus;
import dev.upg.run.event.ClusterStatus.Command;
import dev.upg.run.event.ClusterStatus.Option;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;

/**
 * How a rollback ends that fails before its first change. It leaves nothing to resume, so {@code upg resume} still means the run that it was to undo.
 *
 * @param again the command that tries again
 * @param down the nodes that that run may have left down
 */
public record RollbackRefusal(String again, List<ClusterStatus.Node> down) {
  ClusterStatus status(ClusterStatus own, List<Option> options) {
    var commands = new Command("rollback", again, "after fixing the cause, or with `--set NAME=VALUE`").with(options);
    return new ClusterStatus(down, own.settings(), Optional.empty(), commands, own.briefSettings(), own.serving());
  }

  List<Note> facts() {
    return List.of(new Note("next", "Fix the cause, then run `" + again + "`."));
  }

  /** Advice is worded for a run that can be resumed, also in a playbook's own message. */
  Diagnostic reword(Diagnostic failure) {
    var notes = failure.notes().stream()
        .map(note -> Set.of("help", "more").contains(note.name()) ? new Note(note.name(), reword(note.text())) : note);
    return new Diagnostic(failure.severity(), failure.code(), reword(failure.title()), failure.at(), failure.related(),
        notes.toList());
  }

  private String reword(String advice) {
    return advice.replaceAll("`upg resume(?=`| --)", Matcher.quoteReplacement("`" + again));
  }
}
