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
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Finds out what a run would do, and changes nothing. */
public final class Planning implements Stoppable {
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
      var top = Globals.firstFrame(Planner.context(program, run, new Foresight(settled -> {})));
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
    return execute(settled -> {});
  }

  /** @param progress is called whenever more of the plan is settled, with a way to get all of that during the call */
  public Result execute(Consumer<Supplier<Plan>> progress) {
    var foresight = new Foresight(progress);
    run.stopping().entered(Thread.currentThread(), false);
    Optional<Diagnostic> failure = Optional.empty();
    try {
      var top = Globals.firstFrame(Planner.context(program, run, foresight));
      Discovery.complete(top, Discovery.Mode.PROBE).forEach(found -> foresight.tell(new PlanItem.Remark(
          PlanItem.Remark.Kind.FOUND, run.reporter().hideSecrets(found.text()), Optional.empty(),
          run.reporter().hideSecrets(found.withRoles()))));
      top.run(program.bound().program().unit().statements());
      new DownNodes(top).requireReturned();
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
    return new Result(foresight.plan(), failure.map(run.reporter()::hideSecrets));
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
