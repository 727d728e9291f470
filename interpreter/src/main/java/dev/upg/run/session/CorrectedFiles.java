package dev.upg.run.session;

import dev.upg.language.diagnostic.Names;
import dev.upg.run.bind.Bound;
import dev.upg.run.event.ClusterStatus;
import dev.upg.run.execute.Confirmation;
import dev.upg.run.history.OpenScope;
import dev.upg.run.history.RunRecord;
import dev.upg.run.journal.Entry;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** A resume whose only difference is the content of local files. It takes one question, which says who gets the new content. */
record CorrectedFiles(List<String> files, RunRecord run) {
  /** Empty also if an option has answered the question, or a part of it. */
  static Optional<CorrectedFiles> of(Continuation going, Bound bound) {
    var files = List.copyOf(going.replacedFiles().keySet());
    boolean isOpen = !going.acceptChanges() && going.instructions().edited() == Entry.Edited.Choice.DEFAULT;
    return isOpen && !files.isEmpty() && going.differences(bound).size() == files.size()
        ? Optional.of(new CorrectedFiles(files, going.record()))
        : Optional.empty();
  }

  /** Enter continues if a refusal would leave a server down. */
  void requireApproval(Confirmation person) throws InterruptedException, Refused {
    var changed = "The content of " + Names.of(files.stream().map(file -> "`" + file + "`").toList())
        + " changed after the run used it.";
    var down = nodes(ClusterStatus.State.MAY_BE_DOWN);
    var lines = new ArrayList<>(List.of(changed));
    run.openScopes(OpenScope::brief).forEach(setting -> lines.add("Still set: " + setting));
    var done = nodes(ClusterStatus.State.DONE);
    if (!done.isEmpty()) {
      lines.add(
          "Finished, and not restarted: " + Names.of(done) + ". To give them the new content, add `--edited rerun`.");
    }
    lines.add("Continue with the new content" + (down.isEmpty() ? "" : ", beginning with " + Names.of(down)) + "?");
    var question = String.join("\n", lines);
    try {
      if (!(down.isEmpty() ? person.confirm(question) : person.offer(question))) {
        throw new Refused(RunResult.REFUSED);
      }
    } catch (Confirmation.CannotAsk e) {
      throw new Refused(
          changed + "\nupg: To continue with the new content, run `" + run.resume() + " --accept-changes`.");
    }
  }

  private List<String> nodes(ClusterStatus.State state) {
    return run.status().nodes().stream().filter(node -> node.state() == state).map(ClusterStatus.Node::name).toList();
  }
}
