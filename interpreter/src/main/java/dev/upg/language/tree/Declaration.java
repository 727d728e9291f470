package dev.upg.language.tree;

import dev.upg.language.source.Span;

import java.util.List;
import java.util.Optional;

/** What a file declares beside its statements. {@code doc} is its {@code ##} comment, without the marks, empty when none. */
public sealed interface Declaration extends Node {
  Name name();

  String doc();

  /** {@code param name: type [= default]}. */
  record Param(Span span, Name name, TypeName type, Optional<Expression> defaultValue, String doc)
      implements
        Declaration {}

  /** {@code param name from Record}: each field of the record is a parameter, and the name holds their values. */
  record ParamSet(Span span, Name name, TypeName type, Optional<Name> prefix, String doc) implements Declaration {
    /** The name that the operator sets for a field. */
    public String parameter(String field) {
      return prefix.map(word -> word.text() + ".").orElse("") + field;
    }
  }

  /**
   * {@code probe name = module.target}: another name for a function or scope.
   *
   * @param kind the first word
   */
  record Export(Span span, Name kind, Name name, Optional<Name> module, Name target,
      String doc) implements Declaration {}

  /** {@code type Name = type}: another name for a type, not a new type. */
  record Alias(Span span, Name name, TypeName type, String doc) implements Declaration {}

  /**
   * {@code record Name { field: type; … }}.
   *
   * @param fieldDocs the comments of the fields, in their order
   */
  record RecordDeclaration(Span span, Name name, List<Parameter> fields, List<String> fieldDocs,
      String doc) implements Declaration {}

  /**
   * {@code [native] fun|probe|action name<T>(…) [-> type] { … }}.
   *
   * @param typeVariables only natives may have them
   * @param onResume only native actions may have it
   * @param body empty for natives and for the required members of an interface
   */
  record Function(Span span, Kind kind, Name name, List<Name> typeVariables, List<Parameter> parameters,
      Optional<TypeName> result, Optional<OnResume> onResume, Optional<Block> body, String doc) implements Declaration {
    public boolean isNative() {
      return body.isEmpty();
    }
  }

  /** What a function promises: {@code fun} is pure, {@code probe} looks, {@code action} may change. */
  enum Kind {
    FUN, PROBE, ACTION;

    public String word() {
      return name().toLowerCase(java.util.Locale.ROOT);
    }
  }

  /**
   * {@code scope name(…) { lets; enter { … } leave { … } }}.
   *
   * @param condition {@code enter if …}
   * @param reentry {@code enter on resume …}: it may end by itself; empty when it stays until it is left
   * @param staysOnFailure {@code leave on failure skip}: what a failed block may have left half done stays under it
   */
  record Scope(Span span, Name name, List<Parameter> parameters, List<Statement> before, Optional<Expression> condition,
      Optional<Reentry> reentry, Optional<Expression.Template> enterText, Block enter, boolean staysOnFailure,
      Optional<Expression.Template> leaveText, Block leave, String doc) implements Declaration {}

  /**
   * When a run that is resumed enters a scope again.
   *
   * @param unless {@code ensure condition}: not while this holds; empty for {@code rerun}: always
   */
  record Reentry(Optional<Expression> unless) {}

  /** {@code variable: type from "name"} in a group. */
  record Source(String variable, String name) {}

  /**
   * {@code group name from "source" { nodes 1..; home: path }} in the inventory block.
   *
   * @param source what the inventory calls it, if that is said
   * @param max empty: any number
   * @param sources what the inventory calls variables that have another name here
   * @param alias a node type whose variables the group has too
   * @param discovery the function that reads a node's variables from the node
   */
  record Group(Span span, Name name, Optional<String> source, long min, Optional<Long> max, List<Parameter> variables,
      List<Source> sources, Optional<TypeName> alias, Optional<Expression> discovery, String doc, boolean isApart)
      implements
        Declaration {
    public Group {
      variables = List.copyOf(variables);
      sources = List.copyOf(sources);
    }

    public Group(Span span, Name name, Optional<String> source, long min, Optional<Long> max, List<Parameter> variables,
        List<Source> sources, Optional<TypeName> alias, Optional<Expression> discovery, String doc) {
      this(span, name, source, min, max, variables, sources, alias, discovery, doc, false);
    }

    /** The same in {@code inventory apart}, where it gets no variables of the other groups. */
    public Group apart() {
      return new Group(span, name, source, min, max, variables, sources, alias, discovery, doc, true);
    }

    /** What the inventory calls the group: the first name in {@code from "name|fallback"}. */
    public String inventoryName() {
      return source.map(text -> text.split("\\|", 2)[0]).orElse(name.text());
    }

    /** The inventory name of the playbook's group whose nodes this one gets if the inventory lacks it. */
    public Optional<String> fallback() {
      return source.filter(text -> text.contains("|")).map(text -> text.split("\\|", 2)[1]);
    }

    /** What the inventory calls a variable of this name. */
    public String source(String variable) {
      return sources.stream().filter(source -> source.variable().equals(variable)).map(Source::name).findFirst()
          .orElse(variable);
    }
  }
}
