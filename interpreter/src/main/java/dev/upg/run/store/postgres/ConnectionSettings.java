package dev.upg.run.store.postgres;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** The validated value of each parameter: from the URL, else from the environment, else its default. */
final class ConnectionSettings {
  /** Where Debian, Red Hat, SUSE, and Alpine or macOS keep the CA certificates that OpenSSL trusts. */
  private static final List<String> SYSTEM_ROOTS = List.of("/etc/ssl/certs/ca-certificates.crt",
      "/etc/pki/tls/certs/ca-bundle.crt",
      "/etc/ssl/ca-bundle.pem", "/etc/ssl/cert.pem");

  private final Map<String, String> url;
  private final Map<String, String> environment;
  private final Path directory;
  private final List<Server> servers = new ArrayList<>();

  /**
   * @param host the name for the password file and the certificate check
   * @param address the name or IP address to connect to
   */
  record Server(String host, String address, int port) {
    @Override
    public String toString() {
      return (address.contains(":") ? "[" + address + "]" : address) + ":" + port;
    }
  }

  ConnectionSettings(ConnectionUrl url, Map<String, String> environment, Path directory) throws PostgresException {
    this.url = url.parameters();
    this.environment = environment;
    this.directory = directory;
    refuseUnsupported();
    checkValues();
    readServers();
  }

  /** An empty value in the URL hides the environment variable and selects the default, as in libpq. */
  String get(Parameter parameter) {
    var value = given(parameter);
    return !value.isEmpty() ? value : switch (parameter) {
      case USER -> System.getProperty("user.name");
      case DBNAME -> get(Parameter.USER);
      case APPLICATION_NAME -> "upg";
      case CHANNEL_BINDING -> "prefer";
      case SSLMODE -> usesSystemRoots() ? "verify-full" : "prefer";
      case PASSFILE -> home() + "/.pgpass";
      case SSLROOTCERT -> home() + "/.postgresql/root.crt";
      case SSLCRL -> home() + "/.postgresql/root.crl";
      case SSLCERT -> home() + "/.postgresql/postgresql.crt";
      case SSLKEY -> home() + "/.postgresql/postgresql.key";
      // These two differ from libpq: a run must not hang, and it can't write to a standby.
      case CONNECT_TIMEOUT -> "10";
      case TARGET_SESSION_ATTRS -> servers.size() > 1 ? "read-write" : "any";
      default -> "";
    };
  }

  /** The value without its default. */
  String given(Parameter parameter) {
    return url.getOrDefault(parameter.toString(), environment.getOrDefault(parameter.variable, ""));
  }

  /** Where the value came from, for messages. */
  String source(Parameter parameter) {
    return url.containsKey(parameter.toString()) ? "the URL" : parameter.variable;
  }

  Path file(Parameter parameter) {
    if (parameter == Parameter.SSLROOTCERT && usesSystemRoots()) {
      return directory.resolve(environment.getOrDefault("SSL_CERT_FILE",
          SYSTEM_ROOTS.stream().filter(file -> Files.exists(Path.of(file))).findFirst()
              .orElse(SYSTEM_ROOTS.getFirst())));
    }
    return directory.resolve(get(parameter));
  }

  List<Server> servers() {
    return servers;
  }

  private boolean usesSystemRoots() {
    return given(Parameter.SSLROOTCERT).equals("system");
  }

  private String home() {
    var home = environment.getOrDefault("HOME", "");
    return home.isEmpty() ? System.getProperty("user.home") : home;
  }

  private void refuseUnsupported() throws PostgresException {
    for (var name : url.keySet()) {
      if (Parameter.named(name).isEmpty()) {
        throw new PostgresException("The PostgreSQL parameter `" + name + "` is not supported",
            "Supported parameters: "
                + Arrays.stream(Parameter.values()).map(Parameter::toString).collect(Collectors.joining(", ")) + ".");
      }
    }
    for (var variable : Parameter.UNSUPPORTED_VARIABLES) {
      if (!environment.getOrDefault(variable, "").isEmpty()) {
        throw new PostgresException(variable + " is set, but upg doesn't support it",
            "Run upg without it: `env -u " + variable + " upg …`.");
      }
    }
  }

  private void checkValues() throws PostgresException {
    for (var parameter : Parameter.values()) {
      if (!given(parameter).isEmpty() && !parameter.choices.isEmpty()
          && !parameter.choices.contains(given(parameter))) {
        throw unsupported(parameter, "Supported values: " + String.join(", ", parameter.choices) + ".");
      }
    }
    if (!get(Parameter.CONNECT_TIMEOUT).matches("[1-9]\\d{0,4}")) {
      throw unsupported(Parameter.CONNECT_TIMEOUT, "Use a number of seconds from 1 to 99999.");
    }
    if (usesSystemRoots() && !get(Parameter.SSLMODE).equals("verify-full")) {
      throw unsupported(Parameter.SSLMODE,
          "Use sslmode=verify-full with sslrootcert=system, because anyone can get a certificate from a public CA.");
    }
  }

  private void readServers() throws PostgresException {
    int count = Math.max(get(Parameter.HOST).split(",", -1).length, get(Parameter.HOSTADDR).split(",", -1).length);
    for (int i = 0; i < count; i++) {
      var host = item(Parameter.HOST, i, count, "");
      var address = item(Parameter.HOSTADDR, i, count, host);
      var port = item(Parameter.PORT, i, count, "5432");
      if (address.isEmpty() || address.startsWith("/") || address.startsWith("@")) {
        throw new PostgresException("The PostgreSQL URL needs a host name: Unix-domain sockets are not supported",
            "For a server on this machine, use postgresql://USER@localhost/DATABASE.");
      }
      if (!port.matches("[1-9]\\d{0,4}") || Integer.parseInt(port) > 65_535) {
        throw unsupported(Parameter.PORT, "Use a number from 1 to 65535.");
      }
      servers.add(new Server(host.isEmpty() ? address : host, address, Integer.parseInt(port)));
    }
  }

  private String item(Parameter parameter, int index, int count, String fallback) throws PostgresException {
    var items = get(parameter).split(",", -1);
    boolean shared = get(parameter).isEmpty() || parameter == Parameter.PORT && items.length == 1;
    if (!shared && items.length != count) {
      throw unsupported(parameter, "List one for each server: expected " + count + ", found " + items.length + ".");
    }
    var item = items[shared ? 0 : index];
    return item.isEmpty() ? fallback : item;
  }

  private PostgresException unsupported(Parameter parameter, String help) {
    return new PostgresException("Unsupported value for PostgreSQL's `" + parameter + "` in " + source(parameter),
        help);
  }
}
