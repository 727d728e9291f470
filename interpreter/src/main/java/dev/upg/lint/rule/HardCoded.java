package dev.upg.lint.rule;

import dev.upg.language.command.CommandText;
import dev.upg.language.source.Span;
import dev.upg.language.tree.Argument;
import dev.upg.language.tree.Declaration;
import dev.upg.language.tree.Expression;
import dev.upg.language.tree.MapEntry;
import dev.upg.language.tree.Statement;
import dev.upg.language.tree.TemplatePart;
import dev.upg.lint.Listeners;
import dev.upg.lint.Place;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/** Secrets and hosts that don't belong in a playbook. */
final class HardCoded {
  private static final Pattern SECRET_NAME = Pattern
      .compile("(?i).*(passw(or)?d|passphrase|secret|token|api_?key|access_?key|private_?key).*");
  private static final Pattern OPTION = Pattern
      .compile("(?i)--?(password|passwd|token|secret)[= ]([^\\s$\\uE000-\\uEFFF'\"]\\S*)");
  private static final Pattern URL = Pattern.compile("[a-z][a-z0-9+.-]*://[^/\\s:@]+:([^/\\s@\\uE000-\\uEFFF$]+)@");
  private static final Pattern IPV4 = Pattern.compile(
      "(?<![\\d.\\w])((25[0-5]|2[0-4]\\d|1\\d\\d|[1-9]?\\d)\\.){3}(25[0-5]|2[0-4]\\d|1\\d\\d|[1-9]?\\d)(?![\\d.\\w])");
  private static final Pattern HOST_NAME = Pattern
      .compile("(?<![\\w./@-])([a-z][a-z0-9-]*\\.)++[a-z][a-z0-9-]*:\\d{2,5}(?!\\d)");

  private HardCoded() {}

  static void secrets(Listeners on) {
    on.each(Declaration.Param.class, (param, at) -> param.defaultValue()
        .ifPresent(value -> named(param.name().text(), value, at)));
    on.each(Statement.Let.class, (let, at) -> named(let.name().text(), let.value(), at));
    on.each(MapEntry.class, (entry, at) -> named(entry.key().span().text(), entry.value(), at));
    on.each(Argument.class, (argument, at) -> argument.name()
        .ifPresent(name -> named(name.text(), argument.value(), at)));
    on.command(HardCoded::command);
    on.each(Expression.Template.class, (template, at) -> template.constant().filter(text -> URL.matcher(text).find())
        .ifPresent(text -> reportSecret(template.span(), "a URL that contains a password", at)));
  }

  /** A password or token written down in a playbook. */
  private static void named(String name, Expression value, Place at) {
    if (SECRET_NAME.matcher(name).matches() && value instanceof Expression.Template template
        && template.constant().filter(text -> !text.isBlank() && !text.matches(".*[/. ].*|<.*>")).isPresent()) {
      reportSecret(value.span(), "`" + name + "` is hard-coded", at);
    }
  }

  private static void command(CommandText text, Place at) {
    var option = OPTION.matcher(text.text());
    if (option.find()) {
      reportSecret(text.span(option.start(), option.end()), "a secret on a command line", at);
    }
  }

  private static void reportSecret(Span span, String label, Place at) {
    at.report("A secret in plain text", span, label,
        "Declare `param password: secret` and pass it with `env` or `stdin`. Rotate the exposed secret.");
  }

  /** A host that is written into the playbook instead of the inventory. */
  static void host(TemplatePart.Text part, Place at) {
    if (part.text().indexOf('.') < 0 || at.isInside(node -> at.term(node).calledName().equals("version"))) {
      return;
    }
    var address = IPV4.matcher(part.text()).results().map(MatchResult::group)
        .filter(one -> !one.matches("127\\..*|0\\.0\\.0\\.0|255\\..*") && !part.text().contains("version")).findFirst();
    var name = HOST_NAME.matcher(part.text()).results().map(MatchResult::group).findFirst()
        .filter(one -> !one.matches(".*\\.(upg|sh|py|jar|conf|ini|cfg|log|yml|yaml|json|gz|zip)(:.*)?"));
    address.or(() -> name).ifPresent(host -> reportHost(host, part, at));
  }

  private static void reportHost(String host, TemplatePart.Text part, Place at) {
    var written = part.span().text();
    int start = Math.max(0, written.indexOf(host));
    var span = part.span();
    at.report("Hard-coded host in the playbook",
        new Span(span.file(), span.start() + start, Math.min(span.end(), span.start() + start + host.length())),
        "ties the playbook to one cluster", "Add it to the inventory and use the node's `host`, or make it a `param`.");
  }
}
