package dev.upg.lint.rule;

import dev.upg.language.command.CommandText;
import dev.upg.language.diagnostic.Code;
import dev.upg.language.diagnostic.Severity;
import dev.upg.language.source.Span;
import dev.upg.language.tree.Argument;
import dev.upg.language.tree.Declaration;
import dev.upg.language.tree.Expression;
import dev.upg.language.tree.MapEntry;
import dev.upg.language.tree.Statement;
import dev.upg.lint.Listeners;
import dev.upg.lint.Place;
import dev.upg.lint.Profile;
import dev.upg.lint.Rule;
import java.util.regex.Pattern;

/** A password or token written down in a playbook. */
final class SecretInClear extends Rule {
  private static final Pattern NAME = Pattern
      .compile("(?i).*(passw(or)?d|passphrase|secret|token|api_?key|access_?key|private_?key).*");
  private static final Pattern OPTION = Pattern
      .compile("(?i)--?(password|passwd|token|secret)[= ]([^\\s$\\uE000-\\uEFFF'\"]\\S*)");
  private static final Pattern URL = Pattern.compile("[a-z][a-z0-9+.-]*://[^/\\s:@]+:([^/\\s@\\uE000-\\uEFFF$]+)@");

  SecretInClear() {
    super(Code.SECRET_IN_CLEAR, Profile.ESSENTIAL, Severity.ERROR);
  }

  @Override
  public void listen(Listeners on) {
    on.each(Declaration.Param.class, (param, at) -> param.defaultValue()
        .ifPresent(value -> named(param.name().text(), value, at)));
    on.each(Statement.Let.class, (let, at) -> named(let.name().text(), let.value(), at));
    on.each(MapEntry.class, (entry, at) -> named(entry.key().span().text(), entry.value(), at));
    on.each(Argument.class, (argument, at) -> argument.name()
        .ifPresent(name -> named(name.text(), argument.value(), at)));
    on.command(this::command);
    on.each(Expression.Template.class, (template, at) -> template.constant().filter(text -> URL.matcher(text).find())
        .ifPresent(text -> report(template.span(), "a URL that contains a password", at)));
  }

  private void named(String name, Expression value, Place at) {
    if (NAME.matcher(name).matches() && value instanceof Expression.Template template
        && template.constant().filter(text -> !text.isBlank() && !text.matches(".*[/. ].*|<.*>")).isPresent()) {
      report(value.span(), "`" + name + "` is hard-coded", at);
    }
  }

  private void command(CommandText text, Place at) {
    var option = OPTION.matcher(text.text());
    if (option.find()) {
      report(text.span(option.start(), option.end()), "a secret on a command line", at);
    }
  }

  private void report(Span span, String label, Place at) {
    at.report(finding("A secret in plain text", span, label)
        .help(
            "Declare `param password: secret` and pass it with `env` or `stdin`. Rotate the exposed secret."));
  }
}
