package dev.upg.language.check;

import dev.upg.language.source.Span;
import dev.upg.language.tree.Children;
import dev.upg.language.tree.Expression;
import dev.upg.language.tree.Node;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

/** The code that can run from a starting point, whatever its conditions are. */
public final class Reach {
  private final Predicate<CheckedModule> follows;
  private final Set<CheckedFunction> functions = new LinkedHashSet<>();
  private final Set<Span> environments = new HashSet<>();
  private final List<Part> parts = new ArrayList<>();

  /** A statement, a declaration or the variables of a file's {@code env}, and the module that resolves its calls. */
  public record Part(Node code, CheckedModule module) {}

  private Reach(Predicate<CheckedModule> follows) {
    this.follows = follows;
  }

  /**
   * Starts at a playbook's groups and statements.
   *
   * @param follows the modules whose functions are entered
   */
  public static Reach from(CheckedProgram program, Predicate<CheckedModule> follows) {
    var reach = new Reach(follows);
    program.unit().groups().forEach(group -> reach.parts.add(new Part(group, program.module())));
    program.unit().statements().forEach(statement -> reach.parts.add(new Part(statement, program.module())));
    return reach.complete();
  }

  /** Starts at a function, which is the first of the {@link #functions}. */
  public static Reach from(CheckedFunction function, Predicate<CheckedModule> follows) {
    var reach = new Reach(follows);
    reach.add(function);
    return reach.complete();
  }

  /** The functions that are called, also those that aren't entered. */
  public Set<CheckedFunction> functions() {
    return Collections.unmodifiableSet(functions);
  }

  /** The starting point, then the declaration of each function that is entered. */
  public List<Part> parts() {
    return Collections.unmodifiableList(parts);
  }

  private Reach complete() {
    for (int i = 0; i < parts.size(); i++) {
      var part = parts.get(i);
      for (var call : Children.all(part.code(), Expression.Call.class)) {
        part.module().called(call).ifPresent(this::add);
      }
      for (var command : Children.all(part.code(), Expression.RemoteCommand.class)) {
        for (var env : command.inherited()) {
          if (!part.code().span().contains(env.span()) && environments.add(env.span())) {
            parts.add(new Part(env, part.module()));
          }
        }
      }
    }
    return this;
  }

  private void add(CheckedFunction function) {
    if (functions.add(function) && follows.test(function.module())) {
      parts.add(new Part(function.declaration(), function.module()));
      for (var probe : function.marks().probes()) {
        function.module().function(probe).ifPresent(this::add);
      }
    }
  }
}
