package dev.upg.transport.ssh;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.upg.transport.host.HostAddress;
import dev.upg.transport.host.SshArguments;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.ShrinkingMode;

/**
 * upg reads OpenSSH's configuration, and arguments that an inventory has for {@code ssh}, as {@code ssh -G} does. Held against OpenSSH 9.2 and
 * 10.5 with thousands of tries; another {@code ssh} is found by {@code PATH}.
 */
class ConfigurationPropertyTest {
  private static final String DEFAULT = "default";
  private static final Map<String, List<String>> VALUES = Map.ofEntries(
      Map.entry("HostName", List.of("10.0.0.1", "%h.Example.org", "b", "x%%y", "\"b\"", "b.")),
      Map.entry("Port", List.of("22", "2222")),
      Map.entry("User", List.of("ops", "\"deploy\"", "o\\ps")),
      Map.entry("ConnectTimeout", List.of("3", "1m", "1M30s", "0", "none")),
      Map.entry("ServerAliveInterval", List.of("7", "2m", "none", "1h")),
      Map.entry("ServerAliveCountMax", List.of("2", "5")),
      Map.entry("ProxyJump", List.of("none", "me@gate:2200", "first,second", "ssh://me@gate:22", "GATE", "gate # x")),
      Map.entry("ProxyCommand", List.of("none", "ssh -W %h:%p gate")),
      Map.entry("StrictHostKeyChecking", List.of("yes", "accept-new", "no", "off", "ask", "Yes", "FALSE")),
      Map.entry("IdentitiesOnly", List.of("yes", "no")), Map.entry("HostKeyAlias", List.of("Alias")),
      Map.entry("IdentityFile",
          List.of("/k", "'/a b' # old", "none", "a#b", "\"/q\\\"r\"", "'x\"y'", "\"a\"b", "/a\\ b", "/a\\b")),
      Map.entry("UserKnownHostsFile", List.of("/x", "\"/x\"  /y", "/x /z#k # c")),
      Map.entry("Include", List.of("INCLUDED")));
  private static final String INCLUDED = """
      Port 77
      Host b
        User included
      Match final
        ServerAliveCountMax 9
      """;

  @Property(tries = 40, shrinking = ShrinkingMode.BOUNDED)
  void isReadAsSshReadsIt(@ForAll("configurations") String text, @ForAll("names") String name,
      @ForAll("users") Optional<String> user, @ForAll("arguments") List<String> arguments) throws Exception {
    assumeTrue(Files.isExecutable(Path.of("/usr/bin/ssh")), "there is no ssh to compare with");
    var folder = Files.createTempDirectory("upg-config");
    var file = folder.resolve("config");
    var included = folder.resolve("included");
    try {
      Files.writeString(file, text.replace("INCLUDED", included.toString()));
      Files.writeString(included, INCLUDED);
      var address = new HostAddress(name, Optional.empty(), user, Optional.empty(),
          SshArguments.read(arguments).arguments(), false);
      var options = SshOptions.ofUser().withConfigFiles(List.of(file));
      assertEquals(told(file, name, user, arguments), read(SettingsReader.of(address, options)),
          () -> name + " " + user + " " + arguments + "\n" + text);
    } finally {
      Files.delete(file);
      Files.delete(included);
      Files.delete(folder);
    }
  }

  @Provide
  Arbitrary<String> configurations() {
    // The order of these keys differs between JVM runs, which would defeat the seed.
    var line = Arbitraries.of(VALUES.keySet().stream().sorted().toList()).flatMap(
        key -> Combinators.combine(Arbitraries.of(key, key.toLowerCase(Locale.ROOT)),
            Arbitraries.of(" ", "=", "\t", " = "), Arbitraries.of(VALUES.get(key)))
            .as((keyword, between, value) -> keyword + between + value));
    var head = Arbitraries.of("Host *", "Host a", "Host A", "Host a b", "Host web-? !web-2", "Host !a *", "Host *.org",
        "Match all", "Match host 10.0.0.1", "Match host B", "Match !host=b", "Match originalhost a,WEB-*",
        "Match user ops", "Match user OPS", "Match final", "Match final host b", "Match canonical",
        "Match localuser nobody final", "# a comment", "", "\"Host\" a", "Host=a", "Host = b", "Host a\\ b a",
        "Match host \"a,b\"", "Match originalhost=a user=ops", "Match host a,!a", "Match host !a,*", "Host a # b",
        "Match host a # b", "Host 'a'", "Match host 10.0.*", "\tHost\ta\r", "CanonicalizeHostname yes");
    return Combinators.combine(head, line.list().ofMaxSize(3)).as((first, lines) -> first + "\n"
        + lines.stream().map(one -> "  " + one + "\n").collect(Collectors.joining())).list().ofMaxSize(5)
        .map(blocks -> String.join("", blocks)).filter(ConfigurationPropertyTest::isReadAlikeByAllVersions);
  }

  /** What {@code ProxyJump none} makes of a {@code ProxyCommand} after it has changed with OpenSSH 10.3. */
  private static boolean isReadAlikeByAllVersions(String text) {
    return !text.toLowerCase(Locale.ROOT).matches("(?s).*proxyjump[ =\t]+none.*proxycommand.*");
  }

  @Provide
  Arbitrary<String> names() {
    return Arbitraries.of("a", "b", "A", "web-1", "web-2", "Web-1", "10.0.0.1", "a.b");
  }

  @Provide
  Arbitrary<Optional<String>> users() {
    return Arbitraries.of(Optional.empty(), Optional.of("ops"));
  }

  @Provide
  Arbitrary<List<String>> arguments() {
    return Arbitraries.of(List.of(), List.of("-p23"), List.of("-C", "-l", "me"), List.of("-qJ", "gate"),
        List.of("-o", "ProxyCommand=ssh -W %h:%p other", "-o", "Port 24"), List.of("-oUserKnownHostsFile=/x"),
        List.of("-o", "HostName=b", "-o", "StrictHostKeyChecking=no"));
  }

  private static Map<String, String> told(Path file, String name, Optional<String> user, List<String> arguments)
      throws Exception {
    var words = new ArrayList<>(List.of("ssh", "-G", "-F", file.toString()));
    user.ifPresent(one -> words.addAll(List.of("-l", one)));
    words.addAll(arguments);
    words.add(name);
    var lines = SshFiles.run(words.toArray(String[]::new)).lines().map(line -> line.split(" ", 2))
        .filter(parts -> parts.length == 2).toList();
    var all = lines.stream().collect(Collectors.toMap(parts -> parts[0], parts -> parts[1], (a, b) -> a));
    var result = new TreeMap<>(Map.of("hostname", all.get("hostname"), "port", all.get("port"), "user", all.get("user"),
        "count", all.get("serveralivecountmax"), "only", all.get("identitiesonly")));
    result.put("jump", all.containsKey("proxycommand")
        ? all.get("proxycommand").replaceFirst(".* ", "")
        : all.getOrDefault("proxyjump", "none"));
    result.put("timeout", all.get("connecttimeout").replaceFirst("^(none|0)$", "15"));
    result.put("interval", all.get("serveraliveinterval").replaceFirst("^0$", "15"));
    result.put("alias", all.getOrDefault("hostkeyalias", all.get("hostname")));
    var identities = lines.stream().filter(parts -> parts[0].equals("identityfile")).map(parts -> parts[1])
        .filter(text -> !text.equals("none")).toList();
    result.put("identities",
        !identities.isEmpty() && identities.getFirst().startsWith("~/.ssh") ? DEFAULT : String.join(" ", identities));
    result.put("known", all.get("userknownhostsfile").contains("/.ssh/") ? DEFAULT : all.get("userknownhostsfile"));
    result.put("strict", switch (all.get("stricthostkeychecking")) {
      case "true", "yes", "ask" -> "REFUSE";
      case "accept-new" -> "ADD";
      default -> "ACCEPT";
    });
    return result;
  }

  private static Map<String, String> read(HostSettings settings) {
    var jumps = settings.jumps().stream().map(jump -> jump.user().map(user -> user + "@").orElse("") + jump.host()
        + jump.port().map(port -> ":" + port).orElse("")).collect(Collectors.joining(","));
    var result = new TreeMap<>(Map.of("hostname", settings.hostName(), "port", String.valueOf(settings.port()), "user",
        settings.user(), "count", String.valueOf(settings.aliveCount()), "only",
        settings.identitiesOnly() ? "yes" : "no", "jump", jumps.isEmpty() ? "none" : jumps));
    result.put("timeout", String.valueOf(settings.connectTimeout().toSeconds()));
    result.put("interval", String.valueOf(settings.aliveInterval().toSeconds()));
    result.put("alias", settings.keyName());
    result.put("identities", settings.givenIdentities() ? joined(settings.identities()) : DEFAULT);
    var known = joined(settings.userKnownHosts());
    result.put("known", known.contains("/.ssh/") ? DEFAULT : known);
    result.put("strict", settings.strictHostKeys().name());
    return result;
  }

  private static String joined(List<Path> files) {
    return files.stream().map(Path::toString).collect(Collectors.joining(" "));
  }
}
