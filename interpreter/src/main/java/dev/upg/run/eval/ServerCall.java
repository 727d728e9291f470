package dev.upg.run.eval;

import dev.upg.language.check.CheckedFunction;
import dev.upg.language.check.CheckedModule;
import dev.upg.language.check.Mark;
import dev.upg.language.library.LibrarySource;
import dev.upg.language.tree.Declaration;
import dev.upg.language.value.Value;
import dev.upg.run.effect.Failure;
import dev.upg.run.journal.Moment;
import dev.upg.run.journal.ServerId;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * A call in progress, which may say which server of a node the work in it is for. A step of {@code rolling} is for its member's server, whatever else
 * it stops. Any other function is for the {@code service.Service} that it is given.
 *
 * @param outer the call around it
 */
record ServerCall(CheckedFunction function, List<Value> arguments, Optional<ServerCall> outer) {
  /** The member of an interface that returns a node's server. */
  static final String MEMBER = "server";

  /** The server that a change here is for. Outside of {@code rolling}, only a {@code @disrupts} or {@code @starts} function names one. */
  Optional<ServerId> changed(String node, Frame frame) {
    var server = member(node, frame).or(() -> stoppedOrStarted(node, frame));
    server.ifPresent(own -> recordOthers(node, own, frame));
    return server;
  }

  private Optional<ServerId> stoppedOrStarted(String node, Frame frame) {
    var marked = all().stream().filter(ServerCall::stopsOrStarts).toList();
    // Such a function of the library may also stop a helper, such as a monitor, which it starts with the server.
    return marked.stream().anyMatch(call -> call.isOfLibrary() && call.given(node, frame).isEmpty())
        ? Optional.empty()
        : marked.stream().flatMap(call -> call.given(node, frame).stream()).findFirst();
  }

  /** The server that a report here is about. */
  Optional<ServerId> reported(String node, Frame frame) {
    var server = member(node, frame)
        .or(() -> all().stream().flatMap(call -> call.given(node, frame).stream()).findFirst());
    server.ifPresent(own -> recordOthers(node, own, frame));
    return server;
  }

  /** A summary must name the server if its node has others, even if the run ends before their turn. */
  private static void recordOthers(String node, ServerId server, Frame frame) {
    var members = frame.program().services().memberNames(node);
    if (members.stream().anyMatch(other -> !other.equals(server.name()))) {
      frame.ledger().notes().once(new Moment.Hosts(frame.clock().now(), node, members), frame.ledger());
    }
  }

  /** The server of the innermost step of {@code rolling} for this node. */
  Optional<ServerId> member(String node, Frame frame) {
    return all().stream().flatMap(call -> call.ownMember(node, frame).stream()).findFirst();
  }

  /** The innermost first. */
  private List<ServerCall> all() {
    var all = new ArrayList<ServerCall>();
    for (var call = Optional.of(this); call.isPresent(); call = call.get().outer) {
      all.add(call.get());
    }
    return all;
  }

  private boolean stopsOrStarts() {
    return function.marks().has(Mark.Kind.DISRUPTS) || function.marks().has(Mark.Kind.STARTS);
  }

  private boolean isOfLibrary() {
    return LibrarySource.contains(function.declaration().span());
  }

  private Optional<ServerId> given(String node, Frame frame) {
    var given = arguments.stream().flatMap(argument -> Services.of(argument, frame).stream())
        .filter(server -> server.node().equals(node)).map(Services.Server::id).distinct().toList();
    return given.size() == 1 ? Optional.of(given.getFirst()) : Optional.empty();
  }

  private Optional<ServerId> ownMember(String node, Frame frame) {
    var supplied = function.module().supplied(MEMBER);
    if (supplied.isEmpty()) {
      return Optional.empty();
    }
    var named = Calls.named(function, arguments);
    var values = supplied.get().member().signature().parameters().stream()
        .filter(wanted -> function.signature().parameters().stream()
            .anyMatch(own -> own.name().equals(wanted.name()) && own.type().equals(wanted.type())))
        .flatMap(wanted -> Optional.ofNullable(named.get(wanted.name())).stream()).toList();
    boolean isForNode = values.size() == supplied.get().member().signature().parameters().size()
        && values.stream().anyMatch(value -> value instanceof Value.NodeRef given && given.name().equals(node));
    return isForNode
        ? evaluate(supplied.get(), values, frame).flatMap(server -> Services.of(server, frame)).map(Services.Server::id)
        : Optional.empty();
  }

  /** Empty if the module has no server for these arguments. */
  private static Optional<Value> evaluate(CheckedModule.Supplied supplied, List<Value> values, Frame frame) {
    var function = supplied.function();
    var own = new ArrayList<Value>();
    try {
      for (int source : supplied.sources()) {
        own.add(source < 0 ? Calls.constant(function, own.size(), frame) : values.get(source));
      }
      return ((Declaration.Function) function.declaration()).body()
          .flatMap(Calls.insideScope(function, Calls.named(function, own), frame.unguarded().shield()).looking()::run);
    } catch (Failure failure) {
      return Optional.empty();
    }
  }
}
