package dev.upg.run.execute;

import dev.upg.language.diagnostic.Code;
import dev.upg.language.diagnostic.Diagnostic;
import dev.upg.run.effect.Failure;
import dev.upg.run.effect.RunServices;
import dev.upg.run.effect.Stopped;
import dev.upg.run.eval.Program;
import dev.upg.run.event.ClusterStatus.Option;
import dev.upg.run.event.RunEvent;
import dev.upg.run.history.Machine;
import dev.upg.run.history.NodeState;
import dev.upg.run.journal.Entry;
import dev.upg.run.journal.Place;
import dev.upg.run.journal.Reason;
import dev.upg.transport.host.HostAddress;
import dev.upg.transport.host.HostFailure;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Work belongs to a machine. Before a resume, this finds the nodes that are other machines now, and has the operator decide. */
record ReplacedMachines(RunServices run, Program program, Questions questions) {
  private static final Option START_OVER = new Option("--rerun", "starts the work on the new machine over", true);

  /** @throws Failure if the work on such a node is unfinished, and the operator hasn't chosen */
  void check() {
    var ledger = run.ledger();
    var finished = ledger.state().nodes(false).stream().filter(NodeState::isFinished).map(NodeState::name)
        .collect(Collectors.toCollection(HashSet::new));
    ledger.state().unfinished().forEach(item -> finished.remove(ledger.state().node(item)));
    new TreeMap<>(run.hosts().addresses()).forEach((node, address) -> ledger.state().machine(node)
        .filter(any -> !ledger.isGivenUp(node))
        .ifPresent(before -> identify(before, address).filter(now -> !before.differences(now).isEmpty())
            .ifPresent(now -> decide(before.replacedBy(now), now, work(node, finished.contains(node))))));
  }

  private void decide(String text, Machine now, List<Place> work) {
    var entries = new ArrayList<Entry>();
    if (work.isEmpty()) {
      run.reporter().report(at -> new RunEvent.Drifted(at, text + ". Its finished work is not repeated"));
    } else if (startsOver(text)) {
      entries.addAll(run.ledger().drops(work, Reason.MACHINE_REPLACED));
    }
    entries.add(now.moment(run.clock().now()));
    run.ledger().settle(entries);
  }

  /**
   * Empty if it can't be reached. {@link dev.upg.run.state.JobFolders#locate} then checks it before its next command.
   * The result is recorded, so a resume that fails before that command already offers {@code --give-up}.
   */
  private Optional<Machine> identify(Machine before, HostAddress address) {
    try {
      return Optional.of(run.ledger().jobs().identify(before.node(), address));
    } catch (HostFailure failure) {
      run.ledger().jobs().reached(address, !failure.isNoAnswer());
      return Optional.empty();
    } catch (InterruptedException e) {
      throw new Stopped();
    }
  }

  /** The node's own items, its changes outside the work on any node, and those that were interrupted there. Not its scopes, nor what the finished work on other nodes did there. */
  private List<Place> work(String node, boolean isFinished) {
    var state = run.ledger().state();
    var interrupted = state.open(Place.ROOT);
    var own = state.unfinished().stream().filter(item -> !isFinished && state.node(item).equals(node)).map(state::work);
    var changed = state.begun(Place.ROOT).stream()
        .filter(change -> change.node().equals(Optional.of(node)) && !change.key().isOfScope())
        .filter(change -> (!isFinished && List.of("", node).contains(state.node(change.key())))
            || interrupted.contains(change))
        .map(Entry.Intent::key).map(key -> state.node(key).equals(node) ? state.work(key) : key);
    return Stream.concat(changed, own)
        .filter(place -> place.parent().items().stream().noneMatch(run.ledger().history()::isDone)).distinct().toList();
  }

  private boolean startsOver(String text) {
    if (run.ledger().instructions().rerun()) {
      run.reporter().report(now -> new RunEvent.Drifted(now, text + ". Its work starts over"));
      return true;
    }
    var answer = questions.answer(text + ".\nStart its work over?");
    if (answer.orElse(false)) {
      return true;
    }
    if (answer.isPresent()
        && questions.answer("Is it the same machine, with all that this run has changed there?").orElse(false)) {
      return false;
    }
    throw Failure.of(Diagnostic.failed(Code.DIVERGED, text, program.title(), "its work is unfinished")
        .help("If it was replaced, run `upg resume --rerun` to start its work over. "
            + "If it is the same machine, run `upg resume` in a terminal to confirm that."))
        .resumable(START_OVER);
  }
}
