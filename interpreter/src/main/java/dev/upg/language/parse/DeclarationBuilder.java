package dev.upg.language.parse;

import dev.upg.grammar.UpgParser;
import dev.upg.grammar.UpgParser.*;
import dev.upg.language.tree.Block;
import dev.upg.language.tree.Declaration;
import dev.upg.language.tree.Name;
import dev.upg.language.tree.OnResume;
import dev.upg.language.tree.Parameter;
import dev.upg.language.tree.TypeName;
import org.antlr.v4.runtime.ParserRuleContext;
import org.antlr.v4.runtime.Token;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Params, records, functions, scopes and node groups. */
final class DeclarationBuilder extends Family {
  private final ExpressionBuilder expressions;
  private final StatementBuilder statements;
  private final TypeBuilder types;
  private final DocComments docs;
  private final boolean isOutline;

  /** @param isOutline whether the bodies of functions are left out of what is read */
  DeclarationBuilder(ExpressionBuilder expressions, DocComments docs, boolean isOutline) {
    super(expressions.spans, expressions.problems);
    this.expressions = expressions;
    this.statements = new StatementBuilder(expressions);
    this.types = new TypeBuilder(expressions);
    this.docs = docs;
    this.isOutline = isOutline;
  }

  Declaration build(DeclarationContext declaration) {
    return switch (declaration) {
      case ParamDeclarationContext context -> paramDeclaration(context);
      case RecordDeclarationContext context -> recordDeclaration(context);
      case RequiredDeclarationContext context -> requiredDeclaration(context);
      case AliasDeclarationContext context ->
        new Declaration.Alias(span(context), name(context.name), types.build(context.type()), doc(context));
      case NativeDeclarationContext context ->
        new Declaration.Function(span(context), kind(context.kind), name(context.name),
            typeVariables(context.typeVariables()), parameters(context.parameters()),
            Optional.ofNullable(context.result).map(types::build), ofAction(context), Optional.empty(), doc(context));
      case FunctionDeclarationContext context -> functionDeclaration(context);
      case ScopeDeclarationContext context -> context.export() != null
          ? export(context, context.SCOPE().getSymbol(), context.name, context.export())
          : expressions.nested(() -> scope(context));
      default -> throw unknown(declaration);
    };
  }

  private Declaration paramDeclaration(ParamDeclarationContext context) {
    var type = types.build(context.type());
    var doc = docs.aboveOrTrailing(span(context));
    return context.FROM() != null
        ? new Declaration.ParamSet(span(context), name(context.name), type,
            Optional.ofNullable(context.prefix).map(prefix -> name(prefix)), doc)
        : new Declaration.Param(span(context), name(context.name), type, expressions.optional(context.defaultValue),
            doc);
  }

  private Declaration recordDeclaration(RecordDeclarationContext context) {
    var fields = types.fields(context.fields().field());
    return new Declaration.RecordDeclaration(span(context), name(context.name), fields,
        fields.stream().map(field -> docs.ofField(field.span(), span(context))).toList(), doc(context));
  }

  private Declaration requiredDeclaration(RequiredDeclarationContext context) {
    var name = name(context.name);
    return context.TYPE() != null
        ? new Declaration.Alias(span(context), name,
            context.bound == null
                ? new TypeName.Named(name.span(), Optional.empty(), name, List.of())
                : types.build(context.bound),
            doc(context))
        : new Declaration.Function(span(context), kind(context.kind), name, List.of(), parameters(context.parameters()),
            Optional.ofNullable(context.result).map(types::build), Optional.empty(), Optional.empty(), doc(context));
  }

  private Declaration export(ParserRuleContext context, Token kind, IdentifierContext name, ExportContext export) {
    return new Declaration.Export(span(context), new Name(spans.of(kind), spans.text(kind)), name(name),
        Optional.ofNullable(export.module).map(this::name), name(export.target), doc(context));
  }

  private Optional<OnResume> ofAction(NativeDeclarationContext context) {
    if (context.onResume() != null && context.kind.getType() != UpgParser.ACTION) {
      report(misplaced("`on resume` is only allowed on an action", span(context.onResume()),
          "`" + span(context.name).text() + "` changes nothing")
          .help("Remove it."));
    }
    return Optional.ofNullable(context.onResume()).map(Family::onResume);
  }

  private Declaration functionDeclaration(FunctionDeclarationContext context) {
    if (context.export() != null) {
      return export(context, context.kind, context.name, context.export());
    }
    if (context.typeVariables() != null) {
      report(misplaced("Only a `native` function can have type parameters", span(context.typeVariables()),
          "`" + span(context.name).text() + "` is not `native`")
          .help("Use concrete types instead."));
    }
    return new Declaration.Function(span(context), kind(context.kind), name(context.name), List.of(),
        parameters(context.parameters()), Optional.ofNullable(context.result).map(types::build),
        Optional.empty(), Optional.of(body(context.body)), doc(context));
  }

  private Block body(BlockContext context) {
    var span = span(context);
    var inherited = expressions.environments();
    return isOutline ? Block.unread(span, () -> Parser.statements(span, inherited)) : statements.block(context);
  }

  private Declaration scope(ScopeDeclarationContext context) {
    var members = context.body.scopeMember();
    var enter = Optional.ofNullable(context.body.getRuleContext(EnterMemberContext.class, 0));
    var leave = Optional.ofNullable(context.body.getRuleContext(LeaveMemberContext.class, 0));
    int firstBlock = enter.map(members::indexOf).or(() -> leave.map(members::indexOf)).orElse(members.size());
    var misplaced = new ArrayList<>(members.subList(firstBlock, members.size()));
    enter.ifPresent(misplaced::remove);
    leave.ifPresent(misplaced::remove);
    misplaced.forEach(this::misplacedMember);
    return new Declaration.Scope(span(context), name(context.name), parameters(context.parameters()),
        statements.all(members.subList(0, firstBlock).stream().filter(StatementMemberContext.class::isInstance)
            .map(member -> ((StatementMemberContext) member).statement()).toList()),
        enter.map(member -> member.onlyIf).filter(condition -> condition.exception == null).map(expressions::build),
        enter.filter(member -> member.RESUME() != null).map(this::reentry),
        enter.map(member -> member.text).map(expressions::template),
        enter.map(EnterMemberContext::block).map(statements::block).orElseGet(() -> absent("enter", context)),
        leave.map(LeaveMemberContext::FAILURE).isPresent(), leave.map(member -> member.text).map(expressions::template),
        leave.map(LeaveMemberContext::block).map(statements::block).orElseGet(() -> absent("leave", context)),
        doc(context));
  }

  private Declaration.Reentry reentry(EnterMemberContext enter) {
    return new Declaration.Reentry(
        Optional.ofNullable(enter.condition).filter(condition -> condition.exception == null).map(expressions::build));
  }

  private void misplacedMember(ScopeMemberContext member) {
    if (member instanceof StatementMemberContext statement) {
      report(misplaced("Statements in a scope must come before `enter`", span(statement), "not allowed here")
          .help("Move it above `enter`, or into one of the two blocks."));
    } else {
      report(misplaced("A scope needs exactly one `enter`, followed by one `leave`", spans.of(member.start),
          "repeated or out of order")
          .help("Use a single `enter { … }`, then a single `leave { … }`."));
    }
  }

  private Block absent(String word, ScopeDeclarationContext scope) {
    var end = spans.of(scope.stop);
    if (scope.body.scopeMember().stream().noneMatch(DeclarationBuilder::hasError)) {
      report(missing("The scope `" + span(scope.name).text() + "` has no `" + word + "`", end,
          "expected `" + word + " { … }` before this")
          .help("A scope makes its change in `enter { … }` and undoes it in `leave { … }`."));
    }
    return new Block(end, List.of());
  }

  private static boolean hasError(ScopeMemberContext member) {
    return member.exception != null
        || member instanceof StatementMemberContext statement && statement.statement().exception != null;
  }

  /** A group of the inventory block. */
  Declaration.Group group(GroupContext context) {
    var count = once(context.body, NodesMemberContext.class);
    var variables = context.body.getRuleContexts(VariableMemberContext.class);
    var sources = new ArrayList<Declaration.Source>();
    variables.stream().filter(variable -> variable.source != null && variable.field().exception == null)
        .forEach(variable -> source(variable.source)
            .ifPresent(source -> sources.add(new Declaration.Source(span(variable.field().name).text(), source))));
    long min = count.map(nodes -> literals.integer(spans.of(nodes.min))).orElse(0L);
    var max = count.flatMap(nodes -> max(nodes, min));
    if (max.isPresent() && max.get() < min) {
      report(misplaced("No node count fits `" + span(count.get()).text().replaceFirst("^nodes\\s+", "") + "`",
          span(count.get()), "at least " + min + ", but at most " + max.get())
          .help("Write the smaller number first."));
    }
    var discoveries = context.body.getRuleContexts(DiscoverMemberContext.class);
    once(discoveries, discovery -> discovery.start);
    var module = Optional.ofNullable(context.module).map(this::name);
    var alias = Optional.ofNullable(context.alias).map(this::name).<TypeName>map(
        name -> new TypeName.Named(module.orElse(name).span().to(name.span()), module, name, List.of()));
    return new Declaration.Group(span(context), name(context.name), source(context.source), min, max,
        types.fields(variables.stream().map(VariableMemberContext::field).toList()), sources, alias,
        discoveries.stream().filter(one -> one.exception == null).findFirst()
            .map(one -> expressions.build(one.function)),
        doc(context));
  }

  /** What the inventory calls a group or a variable. */
  private Optional<String> source(TemplateContext context) {
    if (context == null) {
      return Optional.empty();
    }
    var template = expressions.template(context);
    var name = template.constant().filter(text -> !text.isBlank());
    if (name.isEmpty()) {
      report(misplaced("`from` needs a name from the inventory", template.span(),
          template.constant().isEmpty() ? "`${…}` is not allowed here" : "this is empty")
          .help("Write the name exactly as it appears in the inventory, such as `from \"kafka-broker\"`."));
    }
    return name;
  }

  private Optional<Long> max(NodesMemberContext nodes, long min) {
    return nodes.range == null
        ? Optional.of(min)
        : Optional.ofNullable(nodes.max).map(max -> literals.integer(spans.of(max)));
  }

  private List<Parameter> parameters(ParametersContext context) {
    return context.parameter().stream()
        .map(parameter -> new Parameter(span(parameter), name(parameter.name), types.build(parameter.type()),
            expressions.optional(parameter.defaultValue)))
        .toList();
  }

  private List<Name> typeVariables(TypeVariablesContext context) {
    return context == null ? List.of() : context.identifier().stream().map(this::name).toList();
  }

  private String doc(ParserRuleContext context) {
    return docs.above(span(context));
  }

  private static Declaration.Kind kind(Token word) {
    return Declaration.Kind.valueOf(constant(word));
  }
}
