package dev.upg.run.store.postgres;

import java.io.EOFException;
import java.io.IOException;
import java.net.InetAddress;
import java.net.SocketTimeoutException;
import java.net.UnknownHostException;
import java.security.cert.CertificateException;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Map;
import java.util.Objects;
import java.util.Properties;
import java.util.logging.Level;
import java.util.logging.Logger;
import java.util.stream.Stream;
import javax.net.ssl.SSLException;
import org.postgresql.Driver;
import org.postgresql.util.PSQLException;

/** Logs in to one server with the JDBC driver, and explains a failure. */
final class Login {
  /** The driver would log to stderr. The field keeps the setting from being garbage collected. */
  private static final Logger DRIVER_LOG = Logger.getLogger("org.postgresql");
  private static final String NETWORK_HELP = "Check the host and port, that PostgreSQL is running, and that no firewall blocks it.";

  static {
    DRIVER_LOG.setLevel(Level.OFF);
  }

  private final ConnectionSettings settings;
  private final ConnectionSettings.Server server;
  private final Password password;

  Login(ConnectionSettings settings, ConnectionSettings.Server server) {
    this.settings = settings;
    this.server = server;
    this.password = Password.find(settings, server);
  }

  /** Tries each IP address of the server; the driver would try only the first. */
  Connection connect() throws PostgresException {
    PostgresException first = null;
    for (var address : addresses()) {
      try {
        return checked(open(address));
      } catch (SQLException e) {
        var failure = explain(e);
        if (!failure.temporary()) {
          throw failure;
        }
        first = Objects.requireNonNullElse(first, failure);
      }
    }
    throw first;
  }

  private InetAddress[] addresses() throws PostgresException {
    try {
      return InetAddress.getAllByName(server.address());
    } catch (UnknownHostException e) {
      throw temporary("can't resolve the host name", "Check its spelling, and DNS on this machine.");
    }
  }

  private Connection open(InetAddress address) throws SQLException {
    var properties = new Properties();
    // The timeout applies to each wait for the server. The driver's loginTimeout would also count class loading on a busy machine.
    Map.of("PGDBNAME", Parameter.DBNAME, "user", Parameter.USER, "options", Parameter.OPTIONS, "ApplicationName",
        Parameter.APPLICATION_NAME,
        "sslmode", Parameter.SSLMODE, "channelBinding", Parameter.CHANNEL_BINDING, "connectTimeout",
        Parameter.CONNECT_TIMEOUT,
        "socketTimeout", Parameter.CONNECT_TIMEOUT)
        .forEach((name, parameter) -> properties.put(name, settings.get(parameter)));
    // Connection poolers may reject `options` even if it is empty.
    properties.remove("options", "");
    // An empty password keeps the driver from reading .pgpass by its own rules.
    properties.putAll(
        Map.of("PGHOST", address.getHostAddress(), "PGPORT", String.valueOf(server.port()), "password", password.value,
            "sslResponseTimeout", settings.get(Parameter.CONNECT_TIMEOUT) + "000", "tcpKeepAlive", "true", "gssEncMode",
            "disable",
            "requireAuth", "!gss,!sspi", "assumeMinServerVersion", "12"));
    // Behind a pooler in transaction mode, the next request may go to another session, which lacks this one's named statements.
    properties.put("prepareThreshold", "0");
    LibpqTls.configure(properties, settings, server.host());
    return new Driver().connect("jdbc:postgresql://", properties);
  }

  private Connection checked(Connection connection) throws SQLException {
    try (var statement = connection.createStatement()) {
      var target = settings.get(Parameter.TARGET_SESSION_ATTRS);
      var unfit = target.equals("primary")
          ? "pg_catalog.pg_is_in_recovery()"
          : "pg_catalog.current_setting('transaction_read_only') = 'on'";
      if (!target.equals("any") && statement.executeQuery("SELECT 1 WHERE " + unfit).next()) {
        throw temporary("the server is read-only",
            "List the primary in the URL, or wait until the failover is complete.");
      }
      connection.setNetworkTimeout(Runnable::run, 0);
      return connection;
    } catch (SQLException e) {
      connection.close();
      throw e;
    }
  }

  private PostgresException explain(SQLException failure) {
    // With sslmode=allow or prefer there are two attempts. The second one got further if pg_hba.conf rejected only the first.
    if ("28000".equals(failure.getSQLState()) && failure.getSuppressed().length > 0
        && failure.getSuppressed()[0] instanceof SQLException second && !"28000".equals(second.getSQLState())) {
      return explain(second);
    }
    if (failure instanceof PSQLException error && error.getServerErrorMessage() != null) {
      return rejected(error.getServerErrorMessage().getMessage(), String.valueOf(error.getSQLState()));
    }
    var causes = Stream.<Throwable>iterate(failure, Objects::nonNull, Throwable::getCause).toList();
    for (var cause : causes) {
      if (cause instanceof PostgresException explained) {
        return explained;
      }
      if (cause instanceof CertificateException) {
        return new PostgresException("the server's certificate is not trusted (" + causes.getLast().getMessage() + ")",
            "Check that it is still valid, and that its CA is in " + settings.file(Parameter.SSLROOTCERT)
                + " (sslrootcert).");
      }
    }
    return switch (causes.getLast()) {
      case SocketTimeoutException e ->
        temporary("timed out after " + settings.get(Parameter.CONNECT_TIMEOUT) + "s (connect_timeout)", NETWORK_HELP);
      case EOFException e -> temporary("the server closed the connection", NETWORK_HELP);
      case SSLException e ->
        temporary("TLS failed (" + e.getMessage() + ")", "Check the client certificate, and see the server's log.");
      case IOException e -> temporary(e.getMessage(), NETWORK_HELP);
      default -> driverError(failure);
    };
  }

  /** The codes are from appendix A of the manual. PgBouncer reports its errors as 08P01. */
  private PostgresException rejected(String message, String state) {
    var help = switch (state) {
      case "28P01" -> password.help;
      case "28000" -> "Check the user name, sslmode and client certificate against the server's pg_hba.conf.";
      case "3D000" -> "Check the name, or create the database with `createdb`. upg creates its tables itself.";
      case "42501" -> "Grant this user CONNECT on the database.";
      case "53300" -> "Run fewer jobs at once, or raise the server's connection limit.";
      // Unlike libpq, the driver always sends the client's time zone.
      default -> message.contains("TimeZone")
          ? "The server doesn't know this machine's time zone. Run upg with TZ=GMT."
          : "See the server's log.";
    };
    return new PostgresException(message, help, state, state.matches("(08|53|57)..."));
  }

  /** The driver translates its messages, so they are recognized by their code and by words that aren't translated. */
  private PostgresException driverError(SQLException failure) {
    var message = failure.getMessage();
    if (message.contains(LibpqTls.HostCheck.class.getName())) {
      return new PostgresException("the server's certificate is not valid for `" + server.host() + "`",
          "Use a host name that the certificate lists.");
    }
    if (password.value.isEmpty() && message.contains("SCRAM-based")) {
      return new PostgresException("the server requires a password", password.help);
    }
    return switch (String.valueOf(failure.getSQLState())) {
      case "08P01" -> temporary("the response is not from PostgreSQL", NETWORK_HELP);
      default -> new PostgresException(message.replaceFirst("\\.$", ""),
          "Check sslmode and channel_binding against the server's settings. upg logs in with a password or a certificate, not with GSSAPI or OAuth.");
    };
  }

  private static PostgresException temporary(String reason, String help) {
    return new PostgresException(reason, help, "08001", true);
  }
}
