package dev.upg.run.session;

import dev.upg.language.check.CheckedModule;
import dev.upg.language.diagnostic.Diagnostic;
import dev.upg.language.diagnostic.Note;
import dev.upg.language.tree.Children;
import dev.upg.language.tree.Expression;
import dev.upg.language.value.Value;
import dev.upg.run.bind.Bound;
import dev.upg.run.effect.HostError;
import dev.upg.transport.host.Command;
import dev.upg.transport.host.Connector;
import dev.upg.transport.host.HostFailure;
import dev.upg.transport.host.OutputListener;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Tries the sudo passwords before a run changes anything. Any other problem is left to the command that runs into it. */
public final class SudoCheck {
  private static final int AT_ONCE = 16;
  private static final Duration TIMEOUT = Duration.ofSeconds(30);
  private static final Pattern LITERAL = Pattern.compile("\"([\\w.-]+)\"");

  private final Bound bound;
  private final Connector connector;
  /** Those after {@code as} in the playbook and its modules. */
  private final Set<String> users = new TreeSet<>();
  /** A module may have other ways, so a password that only it could need may stay encrypted. */
  private final boolean playbookUsesSudo;

  private SudoCheck(Bound bound, Connector connector) {
    this.bound = bound;
    this.connector = connector;
    var playbook = bound.program().module();
    playbookUsesSudo = users(playbook).findAny().isPresent();
    playbook.reachableModules().stream().flatMap(SudoCheck::users).map(user -> LITERAL.matcher(user.span().text()))
        .forEach(literal -> users.add(literal.matches() ? literal.group(1) : "root"));
  }

  private static Stream<Expression> users(CheckedModule module) {
    return Children.all(module.unit(), Expression.RemoteCommand.class).stream()
        .flatMap(command -> command.user().stream());
  }

  /** The first error, if any. Nodes that were given up are left out. */
  public static Optional<Diagnostic> of(Bound bound, Connector connector, Set<String> givenUp)
      throws InterruptedException {
    var nodes = new TreeMap<String, Value.NodeRef>();
    bound.nodes().filter(node -> bound.sudo().isSet(node.name()) && !givenUp.contains(node.name()))
        .forEach(node -> nodes.put(node.name(), node));
    return nodes.isEmpty() ? Optional.empty() : new SudoCheck(bound, connector).checkAll(List.copyOf(nodes.values()));
  }

  /** The first node goes alone, so that a password that is wrong everywhere is reported for the node that rejected it. */
  private Optional<Diagnostic> checkAll(List<Value.NodeRef> nodes) throws InterruptedException {
    var failure = check(nodes.getFirst());
    if (failure.isPresent()) {
      return failure;
    }
    var checks = nodes.stream().skip(1).<Callable<Optional<Diagnostic>>>map(node -> () -> check(node)).toList();
    try (var threads = Executors.newFixedThreadPool(AT_ONCE)) {
      for (var result : threads.invokeAll(checks)) {
        if (result.get().isPresent()) {
          return result.get();
        }
      }
      return Optional.empty();
    } catch (ExecutionException e) {
      throw new IllegalStateException(e);
    }
  }

  private Optional<Diagnostic> check(Value.NodeRef node) throws InterruptedException {
    var all = new ArrayList<>(node.become().stream().toList());
    all.addAll(users);
    for (var user : all) {
      var nothing = new Command(":", Optional.of(user), Optional.empty(), Map.of(), Optional.empty(), Optional.empty(),
          TIMEOUT, Optional.empty()).with(bound.sudo().of(node.name()));
      try {
        connector.host(bound.address(node)).execute(nothing, OutputListener.NONE);
      } catch (HostFailure.BadSudoPassword bad) {
        var error = HostError.of(bad, node.name());
        return Optional
            .of(Diagnostic.error(error.code(), error.title()).with(new Note("why", String.valueOf(bad.getMessage())))
                .help(bad.remedy()))
            .filter(any -> bad.isRejected() || playbookUsesSudo || node.become().isPresent());
      } catch (HostFailure other) {
        if (!(other instanceof HostFailure.CannotRun)) {
          break;
        }
      }
    }
    return Optional.empty();
  }
}
