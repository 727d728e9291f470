package dev.upg.machines.postgres;

import java.net.URI;
import java.net.URISyntaxException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Properties;

/** A PostgreSQL database and how to log in to it. */
public final class PostgresAddress {
  private final String location;
  private final String user;
  private final String password;

  private PostgresAddress(URI url, Map<String, String> environment) {
    var login = url.getUserInfo().split(":", 2);
    location = url.getHost() + (url.getPort() < 0 ? "" : ":" + url.getPort()) + url.getRawPath();
    user = login[0];
    password = login.length > 1 ? login[1] : environment.getOrDefault("PGPASSWORD", "");
  }

  /** Doesn't connect or load the driver. Relative file names are resolved against {@code directory}. */
  public static PostgresAddress parse(String url, Map<String, String> environment, Path directory)
      throws PostgresException {
    var invalid = new PostgresException("Invalid PostgreSQL URL", "Use postgresql://USER@HOST:PORT/DATABASE.");
    try {
      var parsed = new URI(url);
      if (!"postgresql".equals(parsed.getScheme()) || parsed.getUserInfo() == null || parsed.getQuery() != null) {
        throw invalid;
      }
      return new PostgresAddress(parsed, environment);
    } catch (URISyntaxException e) {
      throw invalid;
    }
  }

  /** Opens a connection in autocommit mode. Queries have no timeout until the caller sets a network timeout. */
  public Connection connect() throws PostgresException {
    var properties = new Properties();
    properties.putAll(Map.of("user", user, "password", password, "loginTimeout", "10"));
    try {
      return DriverManager.getConnection("jdbc:postgresql://" + location, properties);
    } catch (SQLException e) {
      throw new PostgresException("Can't connect to " + this + ": " + e.getMessage(), "Check the URL and the password.",
          e.getSQLState(),
          String.valueOf(e.getSQLState()).matches("(08|53|57).*"));
    }
  }

  /** The passwords to hide in output. */
  public List<String> secrets() {
    return password.isEmpty() ? List.of() : List.of(password);
  }

  /** The URL without passwords. */
  @Override
  public String toString() {
    return "postgresql://" + user + "@" + location;
  }
}
