package dev.upg.tests.run;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.upg.language.compile.Compiler;
import dev.upg.language.diagnostic.Diagnostic;
import dev.upg.language.library.Library;
import dev.upg.language.source.SourceFile;
import dev.upg.run.builtin.Natives;
import dev.upg.run.clock.Clock;
import dev.upg.run.effect.Stoppable;
import dev.upg.run.event.RunEvent;
import dev.upg.run.execute.Confirmation;
import dev.upg.run.execute.Operator;
import dev.upg.run.journal.FolderStore;
import dev.upg.run.journal.RunFiles;
import dev.upg.run.session.Continuation;
import dev.upg.run.session.EarlierRuns;
import dev.upg.run.session.FrontEnd;
import dev.upg.run.session.RunRequest;
import dev.upg.run.session.RunResult;
import dev.upg.run.session.RunSession;
import dev.upg.tests.library.LibraryCase;
import dev.upg.transport.ssh.MachineConnector;
import dev.upg.transport.ssh.SshOptions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A run, its lock, a resume and an abort, called without a command line. */
final class RunSessionTest {
  @TempDir
  private Path folder;

  private final List<String> shown = new ArrayList<>();

  @BeforeEach
  void failHalfWay() throws IOException {
    Files.writeString(folder.resolve("hosts.ini"), "[kv]\nkv-1 ansible_connection=local home=" + folder + "\n");
    Files.writeString(folder.resolve("restart.upg"), """
        playbook "Restart"
        inventory { group kv { nodes 1..; home: path } }
        foreach node in kv {
          remote node in node.home "echo stopped >> steps"
          remote node in node.home "test -e fixed && echo started >> steps"
        }
        """);
    assertEquals(RunResult.FAILED, execute(Optional.empty()), shown::toString);
  }

  @Test
  void aResumeRepeatsNothingThatSucceeded() throws Exception {
    Files.createFile(folder.resolve("fixed"));
    assertEquals(RunResult.SUCCEEDED, execute(latest(false)));
    assertEquals("stopped\nstarted\n", Files.readString(folder.resolve("steps")));
  }

  @Test
  void anUnfinishedRunHoldsTheClusterUntilItIsAborted() throws Exception {
    Files.createFile(folder.resolve("fixed"));
    assertEquals(RunResult.HELD, execute(Optional.empty()));
    assertEquals(List.of("UPG6012"), shown);
    assertEquals(RunResult.ABORTED, execute(latest(true)));
    assertEquals(RunResult.SUCCEEDED, execute(Optional.empty()));
  }

  private Optional<Continuation> latest(boolean aborting) throws IOException, EarlierRuns.Unavailable {
    return Optional
        .of(new EarlierRuns(new FolderStore(folder)).continuation(Optional.empty(), aborting, false, false));
  }

  private RunResult execute(Optional<Continuation> continuation) throws IOException {
    var playbook = folder.resolve("restart.upg");
    var inventory = folder.resolve("hosts.ini");
    var program = new Compiler(Library.standard())
        .compile(new SourceFile("restart.upg", Files.readString(playbook)), playbook).program().orElseThrow();
    var request = new RunRequest(LibraryCase.bind(program, inventory, Map.of()), folder, playbook, List.of(inventory),
        Map.of("title", "Restart"), Optional.empty(), Optional.of(folder.toString()), List.of(), continuation,
        Optional.empty(), new FolderStore(folder), Optional.empty());
    return new RunSession(request, Natives.all(), () -> new MachineConnector(SshOptions.ofUser()), file -> file,
        Clock.system(), new Unattended()).execute();
  }

  private final class Unattended implements FrontEnd, FrontEnd.Observer {
    @Override
    public void show(List<Diagnostic> diagnostics) {
      diagnostics.forEach(diagnostic -> shown.add(diagnostic.code().id()));
    }

    @Override
    public void hint(String text) {
      shown.add(text);
    }

    @Override
    public void error(String text) {
      shown.add(text);
    }

    @Override
    public Confirmation person() {
      return question -> false;
    }

    @Override
    public boolean canConfirm() {
      return false;
    }

    @Override
    public boolean attach(Stoppable work) {
      return true;
    }

    @Override
    public void stop(String why) {
      shown.add(why);
    }

    @Override
    public Observer observe(RunFiles run) {
      return this;
    }

    @Override
    public Operator operator() {
      return Operator.answering(person());
    }

    @Override
    public void on(RunEvent event) {
      // Only results and files are checked.
    }
  }
}
