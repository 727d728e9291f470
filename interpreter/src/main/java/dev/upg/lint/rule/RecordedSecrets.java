package dev.upg.lint.rule;

import dev.upg.language.command.CommandText;
import dev.upg.language.meaning.Term;
import dev.upg.language.source.Span;
import dev.upg.language.tree.Children;
import dev.upg.language.tree.Expression;
import dev.upg.language.tree.MapEntry;
import dev.upg.language.tree.Node;
import dev.upg.language.tree.TemplatePart;
import dev.upg.lint.Place;
import dev.upg.lint.flow.Responses;
import java.util.HashSet;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Responses that are used as credentials, although they aren't declared secret. */
final class RecordedSecrets {
  private static final String WORDS = "passw(or)?d|passphrase|_pwd|secret([-_]?id)?|token|(api|access|private)[-_]?key|auth(orization)?";
  private static final Pattern NAME = Pattern.compile("(?i).*(" + WORDS + ")");
  /** What precedes a credential in a command: an option, a variable or a header. */
  private static final Pattern BEFORE_VALUE = Pattern
      .compile("(?i)(-[-\\w]*(" + WORDS + ") +|(" + WORDS + ")(=|: *)|(bearer|basic) )[\"']*$");
  private static final int LONGEST_OPTION = 60;
  /** Their values describe the request, and come from earlier responses by design. */
  private static final Pattern PUBLIC_HEADER = Pattern.compile("(?i)host|range|accept.*|content-.*|if-.*");

  private final Place at;
  private final Set<Span> reported = new HashSet<>();

  private RecordedSecrets(Place at) {
    this.at = at;
  }

  static void file(Place at) {
    var rule = new RecordedSecrets(at);
    Children.walk(at.module().unit(), node -> rule.visit(at.term(node), node));
  }

  /** @param origin the term itself, or the call in this file that leads to it */
  private void visit(Term term, Node origin) {
    credentials(term).flatMap(value -> Responses.in(value).stream()).forEach(response -> report(response, origin));
    term.callee().filter(any -> term.arguments().stream().anyMatch(argument -> !Responses.in(argument).isEmpty()))
        .ifPresent(callee -> Children.walk(callee.node(), node -> visit(callee.at(node), origin)));
  }

  private Stream<Term> credentials(Term term) {
    return switch (term.node()) {
      case MapEntry entry when NAME.matcher(key(entry)).matches() -> Stream.of(term.at(entry.value()));
      case Expression.Call call -> Stream.concat(headers(term), arguments(term));
      case Expression.RemoteCommand command -> holes(term, at.functions().text(command));
      case Expression.Template template -> holes(term, template);
      default -> Stream.empty();
    };
  }

  private static Stream<Term> headers(Term call) {
    return call.argument("headers").stream().flatMap(headers -> {
      var value = headers.byDefault();
      if (value.node() instanceof Expression.MapLiteral map) {
        return map.entries().stream().filter(entry -> !PUBLIC_HEADER.matcher(key(entry)).matches())
            .map(entry -> value.at(entry.value()));
      }
      return Stream.of(value);
    });
  }

  private static Stream<Term> arguments(Term call) {
    return call.called().stream().flatMap(function -> function.signature().parameters().stream())
        .map(parameter -> parameter.name()).filter(NAME.asMatchPredicate())
        .flatMap(name -> call.argument(name).stream());
  }

  private static Stream<Term> holes(Term command, CommandText script) {
    var text = script.text();
    return IntStream.range(0, text.length()).filter(index -> CommandText.isHole(text.charAt(index)))
        .filter(index -> BEFORE_VALUE.matcher(text).region(Math.max(0, index - LONGEST_OPTION), index).find()).boxed()
        .flatMap(index -> script.hole(text.charAt(index)).stream()).map(command::at);
  }

  private static Stream<Term> holes(Term text, Expression.Template template) {
    var parts = template.parts();
    return IntStream.range(1, parts.size())
        .filter(index -> parts.get(index - 1) instanceof TemplatePart.Text before
            && BEFORE_VALUE.matcher(before.span().text()).find())
        .mapToObj(index -> text.at(parts.get(index)));
  }

  private static String key(MapEntry entry) {
    return entry.key().span().text().replace("\"", "");
  }

  private void report(Term response, Node use) {
    var source = response.node().span();
    if (!reported.add(source)) {
      return;
    }
    var help = response.node() instanceof Expression.RemoteCommand
        ? "Add the clause `secret` to the command: `probe node secret \"…\"`. Pass the result in `env` or `stdin`."
        : "Use `http.ask_secret`, or `http.tell_secret` for a change that must be sent only once.";
    at.report("A credential is recorded in plain text", use.span(), "uses a response as a credential", help)
        .related(source, "this response goes into the log, the journal and the report");
  }
}
