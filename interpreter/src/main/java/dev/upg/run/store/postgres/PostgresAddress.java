package dev.upg.run.store.postgres;

import java.nio.file.Path;
import java.sql.Connection;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;
import java.util.stream.Stream;

/** A PostgreSQL database and how to log in to it. */
public final class PostgresAddress {
  private static final int SHORTEST_MASKED_PASSWORD = 8;

  private final ConnectionUrl url;
  private final ConnectionSettings settings;

  private PostgresAddress(ConnectionUrl url, ConnectionSettings settings) {
    this.url = url;
    this.settings = settings;
  }

  /** The environment variables that {@link #parse} reads. */
  public static List<String> variables() {
    var names = new ArrayList<>(List.of("HOME", "SSL_CERT_FILE"));
    names.addAll(Parameter.UNSUPPORTED_VARIABLES);
    Stream.of(Parameter.values()).map(parameter -> parameter.variable).filter(name -> !name.isEmpty())
        .forEach(names::add);
    return names;
  }

  /** Doesn't connect or load the driver. Relative file names are resolved against {@code directory}. */
  public static PostgresAddress parse(String url, Map<String, String> environment, Path directory)
      throws PostgresException {
    var parsed = new ConnectionUrl(url);
    return new PostgresAddress(parsed, new ConnectionSettings(parsed, environment, directory));
  }

  /**
   * Opens a connection in autocommit mode. Queries have no timeout until the caller sets a network timeout. The servers are tried in
   * order until one accepts or rejects the login. Password and certificate files are read each time, so they can be rotated during a run.
   */
  public Connection connect() throws PostgresException {
    var reasons = new StringJoiner("; ", "Can't connect to " + this + ": ", "");
    var remaining = settings.servers().iterator();
    while (true) {
      var server = remaining.next();
      try {
        return new Login(settings, server).connect();
      } catch (PostgresException e) {
        boolean obvious = settings.servers().size() == 1
            && toString().contains(server.toString().replaceFirst(":5432$", ""));
        reasons.add((obvious ? "" : server + ": ") + e.getMessage());
        if (!e.temporary() || !remaining.hasNext()) {
          throw new PostgresException(reasons.toString(), e.help(), e.getSQLState(), e.temporary());
        }
      }
    }
  }

  /** The passwords to hide in output. */
  public List<String> secrets() {
    return Stream
        .concat(url.secrets().stream(),
            settings.servers().stream().map(server -> Password.find(settings, server).value))
        .filter(secret -> !secret.isEmpty()).distinct().toList();
  }

  /**
   * What to mask in output, since a local command can print upg's environment. Masking a password like "upg" or "postgres" everywhere would garble
   * commands and saved values, so it is masked only where it appears as a password.
   */
  public List<String> toMask() {
    return secrets().stream()
        .flatMap(password -> password.length() < SHORTEST_MASKED_PASSWORD || toString().contains(password)
            ? Stream.of(":" + password + "@", "PASSWORD=" + password, "password=" + password)
            : Stream.of(password))
        .toList();
  }

  /** The URL as it was typed, without passwords. */
  @Override
  public String toString() {
    return url.toString();
  }
}
