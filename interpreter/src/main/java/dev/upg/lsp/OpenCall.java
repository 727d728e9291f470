package dev.upg.lsp;

import dev.upg.language.check.CheckedFunction;
import dev.upg.language.parse.Lexeme;
import dev.upg.language.source.Lines;
import dev.upg.language.tree.Expression;
import dev.upg.language.tree.Parameter;
import dev.upg.language.type.Type;

import org.eclipse.lsp4j.ParameterInformation;
import org.eclipse.lsp4j.SignatureHelp;
import org.eclipse.lsp4j.SignatureInformation;
import org.eclipse.lsp4j.jsonrpc.messages.Tuple;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * A call whose arguments are being typed.
 *
 * @param parameters without the one that the value before the dot fills
 */
record OpenCall(CheckedFunction function, List<Parameter> parameters, Bracket arguments) {
  /** The innermost call around the cursor. */
  static Optional<OpenCall> at(Document document, int offset) {
    var cursor = new Cursor(document, offset);
    return cursor.brackets().stream().filter(bracket -> bracket.kind() == Bracket.Kind.CALL).findFirst()
        .flatMap(bracket -> of(bracket, new Cursor(document, bracket.opener().end()).repair(Cursor.PLACEHOLDER)));
  }

  /** @param repaired at the start of one of the arguments */
  static Optional<OpenCall> of(Bracket bracket, Cursor.Repaired repaired) {
    if (bracket.kind() != Bracket.Kind.CALL || repaired.expressions().size() < 2
        || !(repaired.expressions().get(1) instanceof Expression.Call call)) {
      return Optional.empty();
    }
    var inspection = repaired.index().inspection();
    if (call.callee() instanceof Expression.Member member && member.name().text().equals("with")
        && inspection.receiver(member) instanceof Type.RecordOf record) {
      return inspection.owner(record).flatMap(owner -> owner.function(record.name()))
          .map(constructor -> new OpenCall(constructor, constructor.parameters(), bracket));
    }
    boolean isMethod = call.callee() instanceof Expression.Member member
        && inspection.module(member.target()).isEmpty();
    return inspection.module().called(call)
        .map(function -> new OpenCall(function, function.parameters().stream().skip(isMethod ? 1 : 0).toList(),
            bracket));
  }

  /** The parameters that no earlier argument fills. */
  List<Parameter> remaining() {
    var named = arguments.earlier().stream().flatMap(argument -> name(argument).stream()).toList();
    return parameters.stream().skip(arguments.earlier().size() - named.size())
        .filter(parameter -> !named.contains(parameter.name().text())).toList();
  }

  SignatureHelp help() {
    var label = new StringBuilder(function.qualifiedName()).append('(');
    var shown = new ArrayList<ParameterInformation>();
    for (var parameter : parameters) {
      int start = label.append(shown.isEmpty() ? "" : ", ").length();
      var information = new ParameterInformation();
      information.setLabel(Tuple.two(start, label.append(Lines.oneLine(parameter.span().text())).length()));
      shown.add(information);
    }
    var result = function.signature().result();
    label.append(result == Type.Simple.NOTHING ? ")" : ") -> " + result);
    int active = remaining().stream().filter(one -> name(arguments.item()).map(one.name().text()::equals).orElse(true))
        .findFirst().map(parameters::indexOf).orElse(parameters.size());
    var signature = new SignatureInformation(label.toString(), Hovers.markdown(function.declaration().doc()), shown);
    return new SignatureHelp(List.of(signature), 0, active);
  }

  private static Optional<String> name(List<Lexeme> argument) {
    return argument.size() > 1 && argument.get(1).text().equals(":")
        ? Optional.of(argument.getFirst().text())
        : Optional.empty();
  }
}
