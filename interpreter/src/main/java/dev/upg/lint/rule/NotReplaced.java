package dev.upg.lint.rule;

import dev.upg.language.check.CheckedFunction;
import dev.upg.language.command.Placeholder;
import dev.upg.language.meaning.Bodies;
import dev.upg.language.source.Span;
import dev.upg.language.tree.Children;
import dev.upg.language.tree.Declaration;
import dev.upg.language.tree.Expression;
import dev.upg.language.tree.Foreach;
import dev.upg.language.tree.Node;
import dev.upg.language.tree.Statement;
import dev.upg.language.tree.TemplatePart;
import dev.upg.language.type.Type;
import dev.upg.lint.Edit;
import dev.upg.lint.Place;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;

/** A value that another language would put into a text, and upg leaves as it is: {@code {{ version }}}, {@code $version}. */
final class NotReplaced {
  private static final Pattern VARIABLE = Pattern.compile("(?<![\\\\$])\\$([A-Za-z_]\\w*)");

  private NotReplaced() {}

  static void text(TemplatePart.Text piece, Place at) {
    for (var placeholder : Placeholder.in(piece.span().text())) {
      report(place(piece, placeholder.start(), placeholder.end()), placeholder.value(), placeholder.isWhole(), at);
    }
    // The shell's variables have the names of upg's only by mistake, unless the command sets them.
    var template = at.around().getLast();
    var context = at.around().reversed().get(1) instanceof Expression.RemoteCommand command ? command : template;
    var found = VARIABLE.matcher(piece.span().text());
    while (found.find()) {
      if (names(at).contains(found.group(1)) && !isSet(found.group(1), context.span().text())) {
        report(place(piece, found.start(), found.end()), found.group(1), true, at);
      }
    }
  }

  /** By {@code x=}, {@code env { x: … }}, {@code read x}, {@code for x in}, or by a script that is read in. */
  private static boolean isSet(String name, String command) {
    return Pattern.compile("(?<![$\\w])" + name + "\\s*[=:]|\\b(read|for|export|local)\\b[^;\\n]*\\b" + name
        + "\\b|(^|[;&\"\\s])(\\.|source|eval)\\s").matcher(command).find();
  }

  private static void report(Span place, String value, boolean isWhole, Place at) {
    var own = "${" + own(value, at) + "}";
    at.report("`" + place.text() + "` isn't interpolated", place, "upg treats this as literal text",
        "Write `" + own + "`.").fix(isWhole && hasText(value, at) ? List.of(new Edit(place, own)) : List.of(), false);
  }

  /** Ansible's names for the node or the item of a loop, by the name that it has here. */
  private static String own(String value, Place at) {
    var loop = at.innermost(Foreach.class).map(around -> around.variable().text());
    return switch (value) {
      case "inventory_hostname" -> loop.orElse("node") + ".name";
      case "ansible_host" -> loop.orElse("node") + ".host";
      case "item" -> loop.orElse("item");
      default -> value;
    };
  }

  /** A parameter of the playbook whose value may stand in any text. */
  private static boolean hasText(String name, Place at) {
    return at.program().map(program -> program.declaredParameters().get(name))
        .filter(parameter -> parameter.type() instanceof Type.Literals
            || parameter.type() instanceof Type.Simple type && type != Type.Simple.SECRET)
        .isPresent();
  }

  private static Span place(TemplatePart.Text piece, int start, int end) {
    return new Span(piece.span().file(), piece.span().start() + start, piece.span().start() + end);
  }

  /** The names that have a value here. */
  private static Set<String> names(Place at) {
    var names = new HashSet<String>();
    Bodies.statements(at.body()).forEach(statement -> Children.all(statement, Statement.Let.class)
        .forEach(let -> names.add(let.name().text())));
    at.program().ifPresent(program -> names.addAll(program.declaredParameters().keySet()));
    at.module().unit().groups().forEach(group -> names.add(group.name().text()));
    for (Node around : at.around()) {
      switch (around) {
        case Foreach loop -> names.add(loop.variable().text());
        case Expression.Lambda lambda -> lambda.parameters().forEach(parameter -> names.add(parameter.text()));
        case Declaration declared when !(declared instanceof Declaration.RecordDeclaration) ->
          CheckedFunction.parametersOf(declared).forEach(parameter -> names.add(parameter.name().text()));
        default -> {
        }
      }
    }
    return names;
  }
}
