package dev.upg.language.parse;

import dev.upg.grammar.UpgParser.FieldContext;
import dev.upg.grammar.UpgParser.FunctionTypeContext;
import dev.upg.grammar.UpgParser.LiteralsTypeContext;
import dev.upg.grammar.UpgParser.NamedTypeContext;
import dev.upg.grammar.UpgParser.NodeTypeContext;
import dev.upg.grammar.UpgParser.ParenthesesTypeContext;
import dev.upg.grammar.UpgParser.TypeContext;
import dev.upg.language.source.Span;
import dev.upg.language.tree.Parameter;
import dev.upg.language.tree.TypeName;
import org.antlr.v4.runtime.ParserRuleContext;
import org.antlr.v4.runtime.Token;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** Types as written. */
final class TypeBuilder extends Family {
  private final ExpressionBuilder expressions;

  TypeBuilder(ExpressionBuilder expressions) {
    super(expressions.spans, expressions.problems);
    this.expressions = expressions;
  }

  TypeName build(TypeContext type) {
    return switch (type) {
      case FunctionTypeContext context -> functionType(context);
      case ParenthesesTypeContext context -> parenthesesType(context);
      case LiteralsTypeContext context -> literalsType(context);
      case NodeTypeContext context -> orNone(context, context.mark,
          span -> new TypeName.NodeWith(span, fields(context.variables.field())));
      case NamedTypeContext context -> namedType(context);
      default -> throw unknown(type);
    };
  }

  private TypeName functionType(FunctionTypeContext context) {
    var parts = types(context.type());
    return new TypeName.FunctionOf(span(context), parts.subList(0, parts.size() - 1), parts.getLast());
  }

  private TypeName parenthesesType(ParenthesesTypeContext context) {
    var inner = build(context.type());
    return context.mark == null ? inner : new TypeName.OptionalOf(span(context), inner);
  }

  private TypeName literalsType(LiteralsTypeContext context) {
    var values = new ArrayList<String>();
    for (var template : context.template()) {
      var text = expressions.template(template);
      text.constant().ifPresentOrElse(values::add,
          () -> report(misplaced("A type can't depend on a value", text.span(), "`${…}` is not allowed here")
              .help("List the allowed strings, such as `\"steady\" | \"lively\"`.")));
    }
    return new TypeName.Literals(span(context), values);
  }

  private TypeName namedType(NamedTypeContext context) {
    var module = Optional.ofNullable(context.module).map(this::name);
    return orNone(context, context.mark,
        span -> new TypeName.Named(span, module, name(context.name), types(context.type())));
  }

  /** The fields that could be read; the others are already reported. */
  List<Parameter> fields(List<FieldContext> contexts) {
    return contexts.stream().filter(field -> field.exception == null).map(this::field).toList();
  }

  /** A field of a record, a variable of a group or a node. */
  private Parameter field(FieldContext context) {
    return new Parameter(span(context), name(context.name), build(context.type()),
        expressions.optional(context.defaultValue));
  }

  private TypeName orNone(ParserRuleContext context, Token mark, Function<Span, TypeName> item) {
    if (mark == null) {
      return item.apply(span(context));
    }
    var whole = span(context);
    return new TypeName.OptionalOf(whole, item.apply(new Span(whole.file(), whole.start(), spans.of(mark).start())));
  }

  private List<TypeName> types(List<TypeContext> contexts) {
    return contexts.stream().map(this::build).toList();
  }
}
