package dev.upg.language.library;

import dev.upg.language.diagnostic.Diagnostics;
import dev.upg.language.parse.Parser;
import dev.upg.language.source.SourceFile;
import dev.upg.language.tree.Argument;
import dev.upg.language.tree.Children;
import dev.upg.language.tree.Expression;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * A check as the library's source states it: a call, usually of {@code report.check}, with literal arguments named {@code code} and {@code about}.
 *
 * @param about the condition, as a sentence without its period
 * @param advice empty unless it is a literal without values
 */
public record DeclaredCheck(String module, String code, String about, Optional<String> advice, Acceptance acceptance) {
  /** Whether {@code --accept} applies. It {@code DEPENDS} if the argument is no literal. */
  public enum Acceptance {
    YES, NO, DEPENDS
  }

  /** The checks of all modules, ordered by code. */
  public static List<DeclaredCheck> all(Library library) {
    return containing("about:", library);
  }

  /** Parses only the files that name the code. */
  public static List<DeclaredCheck> withCode(String code, Library library) {
    return containing("\"" + code + "\"", library).stream().filter(check -> check.code.equals(code)).toList();
  }

  private static List<DeclaredCheck> containing(String text, Library library) {
    return library.libraryModules().stream()
        .flatMap(module -> library.sources(module).stream().filter(file -> file.text().contains(text))
            .flatMap(file -> in(module, file).stream()))
        .distinct().sorted(Comparator.comparing(DeclaredCheck::code)).toList();
  }

  private static List<DeclaredCheck> in(String module, SourceFile file) {
    var checks = new ArrayList<DeclaredCheck>();
    Children.walk(Parser.parse(file, new Diagnostics()).orElseThrow(), node -> {
      if (node instanceof Expression.Call call) {
        of(module, call).ifPresent(checks::add);
      }
    });
    return checks;
  }

  /** Empty if the call states no check. */
  public static Optional<DeclaredCheck> of(String module, Expression.Call call) {
    return literal(call, "code").flatMap(code -> literal(call, "about")
        .map(about -> new DeclaredCheck(module, code, about, literal(call, "advice"), acceptance(call))));
  }

  private static Acceptance acceptance(Expression.Call call) {
    return argument(call, "acceptable").map(value -> switch (value) {
      case Expression.BoolLiteral literal -> literal.value() ? Acceptance.YES : Acceptance.NO;
      default -> Acceptance.DEPENDS;
    }).orElse(Acceptance.YES);
  }

  private static Optional<String> literal(Expression.Call call, String name) {
    return argument(call, name).flatMap(Expression::constant);
  }

  private static Optional<Expression> argument(Expression.Call call, String name) {
    return call.arguments().stream().filter(one -> one.name().filter(given -> given.text().equals(name)).isPresent())
        .map(Argument::value).findFirst();
  }
}
