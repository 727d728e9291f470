package dev.upg.inventory;

import dev.upg.language.diagnostic.Code;
import dev.upg.language.diagnostic.Diagnostic;
import dev.upg.language.diagnostic.Diagnostics;
import dev.upg.transport.host.SshArguments;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The variables that become arguments for {@code ssh}, in the order in which Ansible passes them ({@code _build_command} of its
 * connection plugin {@code ssh}): of a setting that is in several, the first one counts. A value that can't be used is an error,
 * because it may name a jump host.
 */
record SshVariables(Map<String, Variable> variables, Diagnostics diagnostics) {
  SshArguments arguments() {
    var words = new ArrayList<String>();
    if (first("ansible_connection").filter(kind -> value(kind).toString().contains("paramiko")).isPresent()) {
      text("ansible_paramiko_proxy_command").ifPresent(command -> words.add("-oProxyCommand=" + command));
    }
    text("ansible_ssh_pkcs11_provider").ifPresent(library -> words.addAll(List.of("-I", library)));
    words.addAll(words("ansible_ssh_args"));
    var early = SshArguments.read(words).arguments();
    refuseConflict(early, "User", "ansible_ssh_user", "ansible_user");
    refuseConflict(early, "Port", "ansible_ssh_port", "ansible_port");
    parsed(Values::truth, "`true` or `false`", "ansible_ssh_host_key_checking", "ansible_host_key_checking")
        .filter(checks -> !checks).ifPresent(off -> words.add("-oStrictHostKeyChecking=no"));
    parsed(value -> Values.wholeNumber(value).filter(seconds -> seconds >= 0), "a number of seconds",
        "ansible_ssh_timeout", "ansible_timeout").ifPresent(seconds -> words.add("-oConnectTimeout=" + seconds));
    words.addAll(words("ansible_ssh_common_args"));
    words.addAll(words("ansible_ssh_extra_args"));
    var all = SshArguments.read(words).arguments();
    return new SshArguments(text("ansible_ssh_executable").filter(name -> !SshArguments.isUsualProgram(name)),
        all.configFile(), all.settings());
  }

  /** Ansible prefers {@code ansible_ssh_args}, and earlier releases of upg the variable: either choice would surprise somebody. */
  private void refuseConflict(SshArguments early, String keyword, String... names) {
    first(names).ifPresent(variable -> early.value(keyword).filter(other -> !other.equals(value(variable).toString()))
        .ifPresent(other -> diagnostics.add(Diagnostic.error(Code.BAD_NODE_VARIABLE,
            "`" + variable.name() + "` conflicts with `" + keyword + "=" + other + "` in `ansible_ssh_args`",
            variable.origin(), "Ansible ignores this value").help("Remove one of the two."))));
  }

  private List<String> words(String name) {
    var text = text(name);
    if (text.isEmpty()) {
      return List.of();
    }
    var variable = first(name).orElseThrow();
    try {
      var split = ShellWords.splitAll(text.get());
      if (split.unclosed().isPresent()) {
        throw new IllegalArgumentException("unclosed quote");
      }
      var words = split.words().stream().map(ShellWords.Word::text).toList();
      var line = SshArguments.read(words);
      if (!line.operands().isEmpty()) {
        throw new IllegalArgumentException("`" + line.operands().getFirst() + "` is not an `ssh` option");
      }
      if (line.forward().isPresent()) {
        throw new IllegalArgumentException("`-W` belongs inside a quoted `ProxyCommand`");
      }
      warnOfForwarding(variable, line);
      return words;
    } catch (IllegalArgumentException e) {
      refuse(variable, e.getMessage(), "Use `ssh` options, for example `-o ProxyJump=bastion`.");
      return List.of();
    }
  }

  private void warnOfForwarding(Variable variable, SshArguments.Line line) {
    var ignored = new ArrayList<>(line.others());
    Stream.of("ForwardAgent", "ForwardX11", "LocalForward", "RemoteForward", "DynamicForward")
        .filter(keyword -> !line.arguments().value(keyword).orElse("no").matches("(?i)no|false"))
        .forEach(keyword -> ignored.add("-o " + keyword));
    if (!ignored.isEmpty()) {
      diagnostics.add(Diagnostic.warning(Code.BAD_NODE_VARIABLE,
          "`" + String.join(" ", ignored) + "` in `" + variable.name() + "` is ignored",
          variable.origin(), "only Ansible uses this")
          .help("upg runs commands without agent, port or X11 forwarding."));
    }
  }

  private Optional<String> text(String name) {
    return parsed(value -> Optional.of(value).filter(String.class::isInstance), "a string", name)
        .map(Object::toString).filter(text -> !text.isBlank());
  }

  <T> Optional<T> parsed(Function<Object, Optional<T>> parser, String expected, String... names) {
    return first(names).flatMap(variable -> {
      if (value(variable) instanceof Unevaluated template) {
        diagnostics.add(Diagnostic.error(Code.BAD_NODE_VARIABLE, "`" + variable.name() + "` can't be evaluated",
            variable.origin(), template.why())
            .help("upg needs it to connect. Use a literal value, or move the setting to ~/.ssh/config."));
        return Optional.empty();
      }
      var result = parser.apply(value(variable));
      if (result.isEmpty()) {
        refuse(variable, "expected " + expected, "Correct the value, or remove the variable to use ~/.ssh/config.");
      }
      return result;
    });
  }

  /** The first of the names that has a value: null is as if not said. */
  Optional<Variable> first(String... names) {
    return Stream.of(names).map(variables::get).filter(Objects::nonNull)
        .filter(variable -> variable.value().isPresent()).findFirst();
  }

  private static Object value(Variable variable) {
    return variable.value().orElseThrow();
  }

  /** Refuses the first of the names that has a value, unless that is valid. */
  void require(Predicate<Object> isValid, String reason, String help, String... names) {
    first(names).filter(variable -> !isValid.test(value(variable)))
        .ifPresent(variable -> refuse(variable, reason, help));
  }

  void refuse(Variable variable, String reason, String help) {
    diagnostics.add(Diagnostic.error(Code.BAD_NODE_VARIABLE,
        "`" + variable.name() + "` can't be " + Values.shown(value(variable)), variable.origin(), reason).help(help));
  }
}
