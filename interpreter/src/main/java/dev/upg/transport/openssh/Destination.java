package dev.upg.transport.openssh;

import dev.upg.transport.host.HostAddress;
import dev.upg.transport.host.HostFailure;
import dev.upg.transport.host.JumpHosts;
import dev.upg.transport.host.SshArguments;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * A host with what {@code ssh -G} says of it.
 *
 * @param name as the inventory calls it
 * @param byHand the command that reaches it by hand
 * @param arguments from the inventory
 * @param settings by keyword, in lower case; of a keyword that is given several times, each
 */
record Destination(String name, String byHand, SshArguments arguments, Map<String, List<String>> settings) {
  /** OpenSSH itself waits as long as the system does, and sends nothing. */
  private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(15);
  private static final int ALIVE_INTERVAL = 15;

  /** @param said what {@code ssh -G} printed */
  static Destination of(HostAddress address, Optional<Path> configFile, String said) {
    var settings = new HashMap<String, List<String>>();
    said.lines().map(line -> line.split(" ", 2)).filter(words -> words.length == 2)
        .forEach(words -> settings.computeIfAbsent(words[0], key -> new ArrayList<>()).add(words[1].strip()));
    return new Destination(address.host(), address.byHand(configFile, address.port()), address.arguments(),
        settings);
  }

  String hostName() {
    return value("hostname").orElse(name);
  }

  String port() {
    return value("port").orElse("22");
  }

  boolean isSameServer(Destination other) {
    return hostName().equals(other.hostName()) && port().equals(other.port());
  }

  String user() {
    return value("user").orElse("");
  }

  /** A key that differs from the known one is refused always, as upg's own transport does. */
  String strictHostKeys() {
    return switch (value("stricthostkeychecking").orElse("ask")) {
      case "accept-new", "false", "no", "off" -> "accept-new";
      default -> "yes";
    };
  }

  Duration connectTimeout() {
    return value("connecttimeout").filter(text -> text.matches("[1-9]\\d{0,5}"))
        .map(text -> Duration.ofSeconds(Long.parseLong(text))).orElse(CONNECT_TIMEOUT);
  }

  /** In seconds. {@code ssh -G} doesn't tell who wants none from who says nothing. */
  String aliveInterval() {
    return value("serveraliveinterval").filter(text -> !text.equals("0")).orElse(String.valueOf(ALIVE_INTERVAL));
  }

  String knownHosts() {
    return value("userknownhostsfile").map(files -> files.split(" ")[0]).orElse("known_hosts");
  }

  /** Those that are there; an agent and security keys may have more. */
  List<String> keyFiles() {
    var home = System.getProperty("user.home");
    return settings.getOrDefault("identityfile", List.of()).stream()
        .map(file -> file.startsWith("~/") ? home + file.substring(1) : file)
        .filter(file -> Files.exists(Path.of(file)))
        .toList();
  }

  /** The hosts to jump over, the first one first; none where the configuration has a {@code ProxyCommand}. */
  List<HostAddress> jumps() throws HostFailure.CannotRun {
    var text = value("proxyjump").orElse("none");
    try {
      return JumpHosts.chain(expanded(text), new SshArguments(arguments.program(), arguments.configFile(), List.of()));
    } catch (IllegalArgumentException e) {
      throw new HostFailure.CannotConnect(name, "`ProxyJump " + text + "`: " + e.getMessage(),
          "Fix the SSH configuration.");
    }
  }

  /** {@code ssh -G} leaves the tokens in {@code ProxyJump}. */
  private String expanded(String text) {
    return text.replace("%%", "\0").replace("%n", name).replace("%p", port()).replace("%r", user())
        .replace("%h", hostName()).replace("\0", "%");
  }

  boolean hasProxyJump() {
    return value("proxyjump").isPresent();
  }

  boolean hasProxyCommand() {
    return value("proxycommand").isPresent();
  }

  /** The variables of {@code SendEnv} and {@code SetEnv}. */
  Map<String, String> environment(Map<String, String> local) {
    var sent = new HashMap<String, String>();
    for (var glob : settings.getOrDefault("sendenv", List.of())) {
      var names = Pattern.compile(Pattern.quote(glob).replace("*", "\\E.*\\Q").replace("?", "\\E.\\Q"));
      local.keySet().stream().filter(names.asMatchPredicate()).filter(key -> !SshArguments.isTerminalVariable(key))
          .forEach(key -> sent.put(key, local.get(key)));
    }
    settings.getOrDefault("setenv", List.of()).stream().map(pair -> pair.split("=", 2))
        .forEach(pair -> sent.put(pair[0], pair[1]));
    return sent;
  }

  private Optional<String> value(String keyword) {
    return Optional.ofNullable(settings.get(keyword)).map(List::getFirst);
  }
}
