package dev.upg.cli.running;

import dev.upg.cli.files.ReadyMade;
import dev.upg.cli.options.RunOptions;
import dev.upg.cli.options.StoredOptions;
import dev.upg.cli.terminal.Environment;
import dev.upg.cli.terminal.Exit;
import dev.upg.cli.terminal.Question;
import dev.upg.cli.terminal.TypedLine;
import dev.upg.language.check.CheckedProgram;
import dev.upg.language.diagnostic.Cells;
import dev.upg.language.diagnostic.Diagnostics;
import dev.upg.language.diagnostic.Names;
import dev.upg.run.execute.Confirmation;
import dev.upg.run.history.RunRecord;
import dev.upg.run.journal.Entry;
import dev.upg.run.journal.RunFiles;
import dev.upg.run.journal.RunStore;
import dev.upg.run.lock.Holder;
import dev.upg.run.session.CopiedRun;
import dev.upg.run.session.ForeignLocks;
import dev.upg.run.session.LockAdvice;
import dev.upg.transport.host.ShellQuote;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Brings the run of another machine into this directory as a {@link CopiedRun}, for {@code upg rollback -i INVENTORY --take-over RUN}. Its options
 * that name files are replaced by the operator's, and it must have its playbooks here.
 *
 * @param options as the operator has typed them, without a playbook
 */
public record Takeover(Environment environment, RunOptions options, RunStore store) {
  /** What is done with a run of this directory; it gives the exit status. */
  @FunctionalInterface
  public interface Work<X extends Exception> { int with(String run) throws IOException, X; }

  public <X extends Exception> int execute(String run, Work<X> rollback) throws IOException, X {
    if (has(run)) {
      return rollback.with(run);
    }
    try {
      var search = new LockSearch(environment, options, store);
      var fetched = search.fetch(run, this::say);
      if (fetched.isPresent()) {
        return withCopy(fetched.get(), rollback);
      }
      // Its copy has the lock once it has changed something.
      return has(CopiedRun.name(run)) ? rollback.with(CopiedRun.name(run)) : search.report();
    } catch (LockSearch.Ended e) {
      return e.status();
    } catch (InterruptedException e) {
      return Exit.STOPPED;
    }
  }

  private boolean has(String run) throws IOException {
    return store.list(run).stream().map(RunFiles::name).anyMatch(run::equals);
  }

  private <X extends Exception> int withCopy(ForeignLocks.Fetched fetched, Work<X> rollback)
      throws IOException, InterruptedException, X {
    var copy = CopiedRun.create(environment.directory(), fetched,
        facts -> StoredOptions.copiedFacts(facts, options));
    try {
      var reading = RunRecord.read(copy);
      return isUsable(reading.record(), reading.contents().entries(), fetched.holder())
          ? rollback.with(copy.name())
          : Exit.REFUSED;
    } finally {
      CopiedRun.discardIfUnused(copy, store, fetched.journal());
    }
  }

  private boolean isUsable(RunRecord run, List<Entry> entries, Holder holder) throws InterruptedException {
    var playbooks = new ArrayList<CheckedProgram>();
    var names = Stream.concat(Stream.ofNullable(run.opened().facts().get("playbook")), run.rollbackPlaybook().stream());
    for (var name : names.distinct().toList()) {
      var playbook = ReadyMade.compile(Path.of(name), environment, new Diagnostics());
      if (playbook.isEmpty()) {
        return refuse("Run " + holder.run() + " needs the playbook `" + Cells.oneLine(name)
            + "`, which is missing here or has errors.\nupg: upg takes no code from the nodes. "
            + "Put it at that path, with its modules, then run:", holder, "");
      }
      playbooks.add(playbook.get());
    }
    var secrets = run.secrets().stream().filter(name -> !options.settings().containsKey(name)).toList();
    if (!secrets.isEmpty() && options.settingsFile().isEmpty()) {
      return refuse("Run " + holder.run() + " had secret parameters, which are never put on the nodes: "
          + Cells.oneLine(Names.of(secrets)) + ".\nupg: Write them into a file as `NAME: VALUE`, then run:", holder,
          " --set-file FILE");
    }
    var local = LocalCommands.of(run, entries, playbooks);
    say(description(run, holder, local));
    return local.areCoveredBy(options.settings().keySet()) || isAgreed(local, holder);
  }

  private static String description(RunRecord run, Holder holder, LocalCommands local) {
    var lines = new ArrayList<>(List.of(Cells.oneLine("Read run " + holder.run() + " of " + holder.user() + "@"
        + holder.host() + " from the nodes.") + "\nIts name in this directory is " + run.folder().name() + "."));
    var others = new TreeMap<>(run.inputs().getLast().settings()).entrySet().stream()
        .filter(setting -> !local.commands().contains(setting)).toList();
    addSection("Its parameters:", others, lines);
    addSection("Its commands that run on this machine:", List.copyOf(local.commands()), lines);
    if (local.isOpenEnded()) {
      lines.add("Its playbook runs commands on this machine, which can get any of the run's recorded values.");
    }
    return String.join("\n", lines) + "\n";
  }

  private static void addSection(String title, List<Map.Entry<String, String>> settings, List<String> lines) {
    if (!settings.isEmpty()) {
      lines.add(title);
      settings.forEach(setting -> lines.add("  " + shown(setting)));
    }
  }

  private static String shown(Map.Entry<String, String> setting) {
    return Cells.visible(setting.getKey() + "=" + ShellQuote.word(setting.getValue()));
  }

  /** {@code --yes} doesn't answer this. */
  private boolean isAgreed(LocalCommands local, Holder holder) throws InterruptedException {
    var terminal = environment.person()
        .map(person -> new TypedLine(person, environment::ask, environment.activity()::inputEnded));
    try {
      return new Question(false, terminal).confirm("This was read from a node. Allow it to run on this machine?")
          || refuse("Nothing was changed. To replace such a command, add `--set NAME=COMMAND` to:", holder, "");
    } catch (Confirmation.CannotAsk e) {
      var refusal = "`--yes` doesn't allow what was read from a node to run on this machine.\nupg: ";
      var typed = new TreeMap<String, String>();
      local.commands().forEach(command -> typed.putIfAbsent(command.getKey(), " --set " + shown(command)));
      typed.keySet().removeAll(options.settings().keySet());
      return local.isOpenEnded()
          ? refuse(refusal + "Run this in a terminal:", holder, "")
          : refuse(refusal + "Answer in a terminal, or check those commands and pass them yourself:", holder,
              String.join("", typed.values()));
    }
  }

  private void say(String text) {
    environment.err().println(text);
    environment.err().flush();
  }

  private boolean refuse(String why, Holder holder, String moreOptions) {
    environment.refuse(why + "\n  " + LockAdvice.takeOver(holder.run(), StoredOptions.access(options))
        + options.settingsFile().map(file -> " --set-file " + ShellQuote.word(file.toString())).orElse("")
        + moreOptions + (options.policy().yes() ? " --yes" : ""));
    return false;
  }
}
