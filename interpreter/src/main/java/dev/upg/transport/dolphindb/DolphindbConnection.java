package dev.upg.transport.dolphindb;

import com.xxdb.DBConnection;
import com.xxdb.data.Entity;
import dev.upg.transport.dolphindb.ServerFailure.Kind;
import dev.upg.transport.host.Way;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;
import org.apache.commons.lang3.Strings;

/** One user's session on one node. Not thread-safe. */
public final class DolphindbConnection implements AutoCloseable {
  private static final String ANSWER = "Server response: ";
  private static final String NOT_INITIALIZED = "the node accepts connections but isn't initialized yet (or closed this connection)";

  private final DBConnection connection;
  private final Way way;
  private final Login login;
  /** Whether a script may have reached the server. */
  private volatile boolean isSent;

  private DolphindbConnection(Way way, Login login) {
    this.connection = new DBConnection(false, login.tls());
    this.way = way;
    this.login = login;
  }

  /**
   * Logs in. The password is sent encrypted by the server's public key.
   *
   * @param way to the node's port; closed with the connection, and when there is none
   * @param timeout of the machine's time
   */
  public static DolphindbConnection open(Way way, Login login, Duration timeout)
      throws ServerFailure, InterruptedException {
    var session = new DolphindbConnection(way, login);
    try {
      return session.within(timeout, "", () -> session.logIn(timeout));
    } catch (ServerFailure e) {
      way.close();
      throw e;
    }
  }

  /**
   * Runs one script over a connection of its own. Logging in counts to the limit.
   *
   * @param way closed in any case
   * @return as of {@link #run}
   */
  public static Object evaluate(Way way, Login login, String script, Duration timeout)
      throws ServerFailure, InterruptedException {
    var session = new DolphindbConnection(way, login);
    try (way) {
      return session.within(timeout, script, () -> session.logIn(timeout).runLast(script));
    }
  }

  private DolphindbConnection logIn(Duration timeout) throws IOException, ServerFailure {
    int millis = Math.clamp(timeout.toMillis(), 1, Integer.MAX_VALUE);
    var config = DBConnection.ConnectConfig.builder().hostName("127.0.0.1").port(way.port()).userId(login.user())
        .password(login.password()).connectTimeout(millis).readTimeout(millis).enableHighAvailability(false)
        .enableLoadBalance(false).reconnect(false).build();
    if (!connection.connect(config)) {
      throw new ServerFailure(Kind.NOT_NOW, NOT_INITIALIZED);
    }
    return this;
  }

  private Object runLast(String script) throws IOException {
    isSent = true;
    // With enableClientAuth=true, a guest may call some functions but can't run a script.
    var value = login.user().isEmpty() && script.matches("\\w+\\(\\)")
        ? connection.run(script.replace("()", ""), List.<Entity>of())
        : connection.run(script);
    connection.close();
    return value == null ? null : Plain.of(value);
  }

  /**
   * Runs a script.
   *
   * @return its value as JSON has it: see {@link Plain}; null when it has none
   */
  public Object run(String script, Duration timeout) throws ServerFailure, InterruptedException {
    isSent = true;
    Entity value = within(timeout, script, () -> connection.run(script));
    return value == null ? null : Plain.of(value);
  }

  private <T> T within(Duration timeout, String script, Callable<T> call) throws ServerFailure, InterruptedException {
    try {
      return way.within(timeout, call);
    } catch (ExecutionException e) {
      throw switch (e.getCause()) {
        case ServerFailure failure -> failure;
        case IOException failure -> failure(String.valueOf(failure.getMessage()), script);
        default -> failure("the client failed: " + e.getCause(), script);
      };
    } catch (TimeoutException e) {
      var timedOut = "timed out after " + timeout.toSeconds() + "s";
      throw isSent
          ? new ServerFailure(Kind.END_UNKNOWN, timedOut + " waiting for a response; the connection was closed")
          : new ServerFailure(Kind.NOT_NOW, "the node accepts connections, but the login " + timedOut);
    }
  }

  /** The API puts the address of our own port before the server's words, and the whole script behind them. */
  private ServerFailure failure(String text, String script) {
    int answer = text.indexOf(ANSWER);
    if (answer < 0) {
      return new ServerFailure(isSent ? Kind.END_UNKNOWN : Kind.NOT_NOW,
          "connection lost: " + text.replaceAll("\\s+", " ").strip());
    }
    var said = Strings.CS.removeEnd(text.substring(answer + ANSWER.length()), " script: " + script);
    return ServerFailure.said(Strings.CS.removeEnd(said, " function: login").strip());
  }

  @Override
  public void close() {
    connection.close();
    way.close();
  }
}
