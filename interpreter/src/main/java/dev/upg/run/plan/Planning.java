package dev.upg.run.plan;

import dev.upg.language.diagnostic.Code;
import dev.upg.language.diagnostic.Diagnostic;
import dev.upg.language.value.Value;
import dev.upg.run.clock.Clock;
import dev.upg.run.effect.Failure;
import dev.upg.run.effect.Hosts;
import dev.upg.run.effect.RunServices;
import dev.upg.run.effect.Stoppable;
import dev.upg.run.effect.Stopped;
import dev.upg.run.eval.Discovery;
import dev.upg.run.eval.DownNodes;
import dev.upg.run.eval.Globals;
import dev.upg.run.eval.ListedPorts;
import dev.upg.run.eval.Program;
import dev.upg.run.event.EventListener;
import dev.upg.run.event.Reporter;
import dev.upg.run.state.Recording;
import dev.upg.transport.host.Connector;
import java.util.List;
import java.util.Optional;

/** Finds out what a run would do, and changes nothing. */
public final class Planning implements Stoppable {
  private static final int BRIEF_FOUND = 3;

  private final Program program;
  private final RunServices run;

  /** @param failure why the run would fail before it changes anything that the plan knows of; empty when it wouldn't */
  public record Result(Plan plan, Optional<Diagnostic> failure) {
    /** Whether the operator has stopped the plan, which says nothing about the run. */
    public boolean wasStopped() {
      return failure.isPresent() && failure.get().code() == Code.INTERRUPTED;
    }
  }

  public Planning(Program program, Connector connector, Clock clock, EventListener listener) {
    this.program = program;
    this.run = RunServices.of(new Hosts(connector, program.bound().addresses(), program.bound().sudo(), false), clock,
        new Reporter(listener, clock), Recording.none());
  }

  /** Masks a secret that isn't among the playbook's inputs. */
  public void mask(String secret) {
    run.reporter().keepSecrets(new Value.Secret(secret));
  }

  /** Plans without a node that is dead. */
  public void giveUp(String node, String reason) {
    run.ledger().giveUp(node, "", reason, List.of());
  }

  /** Only lists the servers of the bare hosts. Returns nothing if it is stopped, or if a default fails: the run reports that. */
  public List<ListedPorts> listServers() {
    run.stopping().entered(Thread.currentThread(), false);
    try {
      var top = Globals.firstFrame(Planner.context(program, run, new Foresight()));
      return program.bound().program().groups().values().stream().flatMap(group -> ListedPorts.of(group, top).stream())
          .toList();
    } catch (Failure | Stopped | Unexpected incomplete) {
      return List.of();
    } finally {
      run.stopping().left(Thread.currentThread());
      Thread.interrupted();
    }
  }

  public Result execute() {
    var foresight = new Foresight();
    run.stopping().entered(Thread.currentThread(), false);
    Optional<Diagnostic> failure = Optional.empty();
    boolean isComplete = false;
    try {
      var top = Globals.firstFrame(Planner.context(program, run, foresight));
      tell(Discovery.complete(top, Discovery.Mode.PROBE), foresight);
      top.run(program.bound().program().unit().statements());
      new DownNodes(top).requireReturned();
      isComplete = true;
    } catch (Failure failed) {
      failure = Optional.of(failed.diagnostic());
    } catch (Stopped stopped) {
      failure = Optional
          .of(Diagnostic.failed(Code.INTERRUPTED, "The plan was stopped", program.title(), "the plan is incomplete"));
    } catch (Unexpected unexpected) {
      // As things are now it would end here, but not in a way that the plan can be sure of.
    } finally {
      run.stopping().left(Thread.currentThread());
      Thread.interrupted();
    }
    var servers = failure.isPresent()
        ? List.<PlannedServer>of()
        : foresight.roster().servers(program.bound(), run.ledger()::isGivenUp, isComplete);
    return new Result(foresight.plan(servers), failure.map(run.reporter()::hideSecrets));
  }

  /** Beyond a few lines, a brief plan leaves out what a running server has shown for its node alone, such as its address. */
  private void tell(List<Discovery.Found> discovered, Foresight foresight) {
    for (var found : discovered) {
      var shown = run.reporter().hideSecrets(found.withRoles());
      boolean isBrief = discovered.size() <= BRIEF_FOUND || found.nodes().size() > 1
          || !found.origin().equals(Discovery.Origin.SERVER);
      foresight.tell(new PlanItem.Remark(PlanItem.Remark.Kind.FOUND, run.reporter().hideSecrets(found.text()),
          Optional.empty(), shown, Optional.of(shown).filter(any -> isBrief)));
    }
  }

  @Override
  public void stop(String by) {
    run.stopping().askToStop();
  }

  @Override
  public void stopNow(String by) {
    run.stopping().interrupt();
  }
}
