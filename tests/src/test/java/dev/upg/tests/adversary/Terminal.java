package dev.upg.tests.adversary;

import dev.upg.language.diagnostic.Code;
import dev.upg.language.diagnostic.Diagnostic;
import dev.upg.run.effect.Stoppable;
import dev.upg.run.event.RunEvent;
import dev.upg.run.execute.Confirmation;
import dev.upg.run.execute.FailurePolicy;
import dev.upg.run.execute.Operator;
import dev.upg.run.journal.RunFiles;
import dev.upg.run.session.FrontEnd;
import java.util.List;
import java.util.Optional;

/** The operator answers yes to the playbook's questions, retries a failed request, and overrides nothing. */
record Terminal(Adversary adversary) implements FrontEnd, FrontEnd.Observer {
  @Override
  public void show(List<Diagnostic> diagnostics) {
    for (var diagnostic : diagnostics) {
      if (diagnostic.code() == Code.BUG) {
        adversary.transcript.violation(Rule.BUG, diagnostic.toString());
      }
      error(diagnostic.code().id() + " " + diagnostic.title());
      diagnostic.at().ifPresent(label -> error(label.text()));
      diagnostic.notes().forEach(note -> error(note.text()));
    }
  }

  @Override
  public void hint(String text) {}

  @Override
  public void error(String text) {
    adversary.read(text);
  }

  @Override
  public Confirmation person() {
    return question -> {
      error(question);
      throw new Confirmation.CannotAsk("no answer");
    };
  }

  @Override
  public boolean canConfirm() {
    return true;
  }

  @Override
  public boolean attach(Stoppable work) {
    return true;
  }

  @Override
  public void stop(String why) {
    error(why);
  }

  @Override
  public FrontEnd.Observer observe(RunFiles run) {
    return this;
  }

  @Override
  public Operator operator() {
    Confirmation yes = question -> {
      adversary.prompt();
      return true;
    };
    FailurePolicy policy = matter -> adversary.retries() ? FailurePolicy.Decision.RETRY : FailurePolicy.Decision.STOP;
    return new Operator("operator@control", yes, false, person(), Optional.of(policy));
  }

  @Override
  public void on(RunEvent event) {
    if (event instanceof RunEvent.Failed failed) {
      show(List.of(failed.cause()));
    } else if (event instanceof RunEvent.Observed observed && observed.health().passes().equals(Optional.of(false))) {
      adversary.oracle.onUnhealthyStatus();
    }
  }
}
