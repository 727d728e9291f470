package dev.upg.transport.ssh;

import dev.upg.transport.host.HostAddress;
import dev.upg.transport.host.HostFailure;
import dev.upg.transport.host.HostFailure.CannotConnect;
import dev.upg.transport.ssh.HostSettings.StrictHostKeys;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Pattern;

/** Works out the settings of one host: the inventory first, then the OpenSSH configuration, then OpenSSH's defaults. */
final class SettingsReader {
  private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(15);
  private static final Duration ALIVE_INTERVAL = Duration.ofSeconds(15);
  private static final int ALIVE_COUNT = 3;
  private static final int SSH_PORT = 22;
  private static final int RSA_BITS = 1024;
  /** As sshd_config(5) has it under TIME FORMATS. */
  private static final Pattern TIME = Pattern.compile("(?:\\d{1,6}[smhdwSMHDW](?=\\d))*+\\d{1,6}[smhdwSMHDW]?");
  private static final Pattern TIME_PART = Pattern.compile("(\\d+)([a-zA-Z]?)");
  private static final Map<String, Long> SECONDS = Map.of("", 1L, "s", 1L, "m", 60L, "h", 3_600L, "d", 86_400L, "w",
      604_800L);
  private static final long LONGEST_SECONDS = 100_000;
  private static final Map<String, Boolean> YES_OR_NO = Map.of("yes", true, "true", true, "no", false, "false", false);
  private static final Map<String, StrictHostKeys> STRICTNESS = Map.of("yes", StrictHostKeys.REFUSE, "true",
      StrictHostKeys.REFUSE, "ask", StrictHostKeys.REFUSE, "accept-new", StrictHostKeys.ADD, "no",
      StrictHostKeys.ACCEPT, "false", StrictHostKeys.ACCEPT, "off", StrictHostKeys.ACCEPT);

  private final HostAddress address;
  private final SshOptions options;
  private final OpenSshConfig config;
  private final String hostName;
  private final String user;
  private final int port;
  private final Tokens tokens;

  private SettingsReader(HostAddress address, SshOptions options) throws CannotConnect {
    this.address = address;
    this.options = options;
    this.config = OpenSshConfig.read(address, options);
    this.hostName = config.hostName();
    this.user = address.user().or(() -> config.value("user")).orElse(options.userName());
    this.port = address.port().isPresent() ? address.port().get() : number("port", 1, 65535, SSH_PORT);
    this.tokens = new Tokens(config,
        Map.of('h', hostName, 'n', address.host(), 'p', String.valueOf(port), 'r', user, 'u', options.userName(), 'd',
            options.home().toString(), 'k', alias().orElse(address.host())),
        options.environment());
  }

  /** @throws HostFailure.CannotRun when the configuration asks for what upg doesn't do, with file and line */
  static HostSettings of(HostAddress address, SshOptions options) throws HostFailure.CannotRun {
    return new SettingsReader(address, options).settings();
  }

  private HostSettings settings() throws CannotConnect {
    var jumps = new Jumps(config, tokens, address.arguments().configFile(), options.home(), isOtherFile(), hostName,
        port)
        .read();
    var given = new ArrayList<Path>(address.identityFile().stream().toList());
    for (var line : config.identityFiles()) {
      if (!line.arguments().getFirst().equalsIgnoreCase("none")) {
        given.add(path(line, line.arguments().getFirst()));
      }
    }
    boolean isGiven = address.identityFile().isPresent() || !config.identityFiles().isEmpty();
    var ssh = options.home().resolve(".ssh");
    // OpenSSH looks an alias up without the port (sshconnect.c, get_hostfile_hostname_ipaddr).
    return new HostSettings(address.host(), ssh(), hostName, alias().orElse(hostName),
        alias().isPresent() ? SSH_PORT : port, port, user,
        isGiven ? given : List.of(ssh.resolve("id_ed25519"), ssh.resolve("id_ecdsa"), ssh.resolve("id_rsa")), isGiven,
        choice("identitiesonly", YES_OR_NO, false), agent(), jumps,
        files("userknownhostsfile", List.of(ssh.resolve("known_hosts"), ssh.resolve("known_hosts2"))),
        files("globalknownhostsfile",
            List.of(Path.of("/etc/ssh/ssh_known_hosts"), Path.of("/etc/ssh/ssh_known_hosts2"))),
        choice("stricthostkeychecking", STRICTNESS, StrictHostKeys.REFUSE), connectTimeout(),
        seconds("serveraliveinterval", ALIVE_INTERVAL),
        number("serveralivecountmax", 1, 1000, ALIVE_COUNT),
        CryptoPolicy.of(config, number("requiredrsasize", RSA_BITS, 65536, RSA_BITS)));
  }

  private Optional<String> alias() {
    return config.value("hostkeyalias").map(name -> name.toLowerCase(Locale.ROOT));
  }

  /** OpenSSH's 0 is to wait as long as the system does, which may be minutes. */
  private Duration connectTimeout() throws CannotConnect {
    var said = seconds("connecttimeout", CONNECT_TIMEOUT);
    return said.isZero() ? CONNECT_TIMEOUT : said;
  }

  private boolean isOtherFile() {
    return !options.configFiles().stream().findFirst().equals(Optional.of(options.home().resolve(".ssh/config")));
  }

  /** With what {@code ssh} can't know by itself: its configuration file, if another one, and what the inventory says. */
  private String ssh() {
    return address.byHand(options.configFiles().stream().findFirst().filter(first -> isOtherFile()),
        address.port().filter(number -> number != SSH_PORT || config.line("port").isPresent()));
  }

  private Optional<Path> agent() throws CannotConnect {
    var line = config.line("identityagent");
    var fromEnvironment = Optional.ofNullable(options.environment().get("SSH_AUTH_SOCK")).filter(s -> !s.isEmpty());
    if (line.isEmpty() || line.get().arguments().getFirst().equals("SSH_AUTH_SOCK")) {
      return fromEnvironment.map(Path::of);
    }
    var value = line.get().arguments().getFirst();
    if (value.equalsIgnoreCase("none")) {
      return Optional.empty();
    }
    if (value.startsWith("$") && !value.startsWith("${")) {
      return Optional.ofNullable(options.environment().get(value.substring(1))).map(Path::of);
    }
    return Optional.of(path(line.get(), value));
  }

  private List<Path> files(String keyword, List<Path> otherwise) throws CannotConnect {
    var line = config.line(keyword);
    if (line.isEmpty()) {
      return otherwise;
    }
    var files = new ArrayList<Path>();
    for (var text : line.get().arguments()) {
      if (!text.equalsIgnoreCase("none")) {
        files.add(path(line.get(), text));
      }
    }
    return files;
  }

  private Path path(ConfigLine line, String text) throws CannotConnect {
    var expanded = tokens.replaced(line, text);
    if (expanded.matches("~[^/].*")) {
      throw config.unsupported(line.place(), "`~USER` in `" + line.spelling() + "`");
    }
    try {
      return expanded.equals("~") || expanded.startsWith("~/")
          ? Path.of(options.home() + expanded.substring(1))
          : Path.of(expanded);
    } catch (InvalidPathException e) {
      throw notUnderstood(line);
    }
  }

  private <T> T choice(String keyword, Map<String, T> choices, T otherwise) throws CannotConnect {
    return parsed(keyword, otherwise, text -> Optional.ofNullable(choices.get(text.toLowerCase(Locale.ROOT))));
  }

  private Duration seconds(String keyword, Duration otherwise) throws CannotConnect {
    return parsed(keyword, otherwise, text -> Optional.of(text).filter(TIME.asMatchPredicate())
        .map(SettingsReader::inSeconds).filter(seconds -> seconds <= LONGEST_SECONDS).map(Duration::ofSeconds));
  }

  private static long inSeconds(String time) {
    return TIME_PART.matcher(time).results()
        .mapToLong(part -> Long.parseLong(part.group(1)) * SECONDS.get(part.group(2).toLowerCase(Locale.ROOT))).sum();
  }

  private int number(String keyword, int least, int most, int otherwise) throws CannotConnect {
    return parsed(keyword, otherwise, text -> Optional.of(text).filter(digits -> digits.matches("[0-9]{1,6}"))
        .map(Integer::valueOf).filter(number -> number >= least && number <= most));
  }

  private <T> T parsed(String keyword, T otherwise, Function<String, Optional<T>> parser) throws CannotConnect {
    var line = config.line(keyword);
    return line.isEmpty()
        ? otherwise
        : parser.apply(line.get().arguments().getFirst()).orElseThrow(() -> notUnderstood(line.get()));
  }

  /** OpenSSH accepts more values than this client does, so it decides. */
  private CannotConnect notUnderstood(ConfigLine line) {
    return config.unsupported(line.place(), "`" + line.spelling() + " " + String.join(" ", line.arguments()) + "`");
  }
}
