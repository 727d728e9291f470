package dev.upg.language.parse;

import dev.upg.grammar.UpgParser.OnResumeContext;
import dev.upg.language.diagnostic.Code;
import dev.upg.language.diagnostic.Diagnostic;
import dev.upg.language.source.Span;
import dev.upg.language.tree.Name;
import dev.upg.language.tree.OnResume;
import org.antlr.v4.runtime.ParserRuleContext;
import org.antlr.v4.runtime.Token;
import org.antlr.v4.runtime.tree.ParseTree;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;

/** Builds one family of tree records. An alternative of the grammar that a family forgot fails at its first use. */
abstract class Family {
  final Spans spans;
  final Problems problems;
  final Literals literals;

  Family(Spans spans, Problems problems) {
    this.spans = spans;
    this.problems = problems;
    this.literals = new Literals(problems);
  }

  static IllegalStateException unknown(ParseTree node) {
    return new IllegalStateException("nothing builds " + node.getClass().getSimpleName());
  }

  final Span span(ParserRuleContext context) {
    return spans.of(context);
  }

  final Name name(ParserRuleContext context) {
    var span = span(context);
    return new Name(span, span.text());
  }

  final void report(Diagnostic diagnostic) {
    problems.syntax(diagnostic);
  }

  static Diagnostic misplaced(String title, Span at, String label) {
    return Diagnostic.error(Code.MISPLACED, title, at, label);
  }

  static Diagnostic missing(String title, Span at, String label) {
    return Diagnostic.error(Code.MISSING_CLAUSE, title, at, label);
  }

  /** The clause of a kind that may be written once. */
  final <C extends ParserRuleContext> Optional<C> once(ParserRuleContext parent, Class<C> kind) {
    return once(parent.getRuleContexts(kind), clause -> clause.start);
  }

  /** The first of these clauses. Each other one is reported, at its keyword. */
  final <C> Optional<C> once(List<C> clauses, Function<C, Token> keyword) {
    clauses.stream().skip(1).map(keyword.andThen(spans::of)).forEach(again -> report(
        misplaced("Duplicate `" + again.text() + "`", again, "repeated here")
            .related(spans.of(keyword.apply(clauses.getFirst())), "first appears here").help("Remove one of them.")));
    return clauses.stream().findFirst();
  }

  static OnResume onResume(OnResumeContext context) {
    return OnResume.valueOf(constant(context.choice));
  }

  /** The name of the enum constant for a keyword. */
  static String constant(Token keyword) {
    return TokenNames.literal(keyword.getType()).toUpperCase(Locale.ROOT);
  }
}
