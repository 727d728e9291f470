package dev.upg.language.tree;

import dev.upg.language.source.Span;

import java.util.List;
import java.util.Optional;

/** A whole file. */
public sealed interface SourceUnit extends Node {
  List<Use> uses();

  List<Declaration> declarations();

  default List<Declaration.Group> groups() {
    return List.of();
  }

  default List<Member> members() {
    return List.of();
  }

  /** The {@code ##} comment at the top of the file. */
  String doc();

  /**
   * A file that can be run. Declarations hold its params and functions, groups the inventory block; statements are in the
   * order written.
   *
   * @param title of {@code playbook "title"}; empty only in a file with errors
   */
  record Playbook(Span span, Optional<Expression.Template> title, List<Use> uses, List<Declaration.Group> groups,
      List<Declaration> declarations, List<Statement> statements, String doc) implements SourceUnit {
    public Playbook {
      uses = List.copyOf(uses);
      groups = List.copyOf(groups);
      declarations = List.copyOf(declarations);
      statements = List.copyOf(statements);
    }
  }

  /**
   * A file that declares functions for others: {@code module name}.
   *
   * @param members the declarations that an implementing file supplies. A module that has any is an interface
   */
  record Module(Span span, Name name, List<Use> uses, List<Statement.Env> environments, List<Declaration> declarations,
      List<Member> members, String doc)
      implements
        SourceUnit {
    public Module {
      members = List.copyOf(members);
      environments = List.copyOf(environments);
      uses = List.copyOf(uses);
      declarations = List.copyOf(declarations);
    }

    /** One module of its files. Only the library has modules of several. */
    public static Module joined(List<Module> parts) {
      var first = parts.getFirst();
      for (var part : parts) {
        if (!part.name().text().equals(first.name().text())) {
          throw new IllegalStateException(part.span().file().name() + " is listed as a part of `" + first.name().text()
              + "` and says `module " + part.name().text() + "`");
        }
      }
      return new Module(first.span(), first.name(), parts.stream().flatMap(part -> part.uses().stream()).toList(),
          parts.stream().flatMap(part -> part.environments().stream()).toList(),
          parts.stream().flatMap(part -> part.declarations().stream()).toList(),
          parts.stream().flatMap(part -> part.members().stream()).toList(), first.doc());
    }
  }

  /**
   * A declaration after {@code required} or {@code optional}. A required type is an alias of its bound.
   *
   * @param isOpaque a required type without a bound
   */
  record Member(Name name, boolean isRequired, boolean isOpaque) {}

  /** {@code member = target} in the block of {@code implements}. */
  record Binding(Name member, Name target) {}

  /**
   * {@code use pegasus [as p]} or {@code use "./lib/minos.upg" as minos}.
   *
   * @param path of the user's own file; empty for a module of the library
   * @param name of the library's module; for a file, the name after {@code as}
   * @param alias the name after {@code as}, where given
   * @param bindings present for {@code implements}
   */
  record Use(Span span, Optional<String> path, Name name, Optional<Name> alias, Optional<List<Binding>> bindings) {
    /** What the module is called in this file. */
    public Name shownName() {
      return alias.orElse(name);
    }
  }
}
