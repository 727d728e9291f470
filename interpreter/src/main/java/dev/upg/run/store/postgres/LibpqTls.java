package dev.upg.run.store.postgres;

import dev.upg.transport.tls.PemFiles;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.UnknownHostException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.List;
import java.util.Properties;
import javax.net.ssl.HostnameVerifier;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSession;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManager;
import org.postgresql.ssl.NonValidatingFactory;
import org.postgresql.ssl.PGjdbcHostnameVerifier;
import org.postgresql.ssl.WrappedFactory;

/**
 * Sets up TLS from libpq's files (PostgreSQL 15 manual, 34.19). It is public because the driver creates it by name, once a server has
 * agreed to use TLS.
 */
public final class LibpqTls extends WrappedFactory {
  private static final String HOST = "upg.host";
  private final Properties properties;

  public LibpqTls(Properties properties) throws PostgresException {
    this.properties = properties;
    try {
      var context = SSLContext.getInstance("TLS");
      context.init(identity(), trusted(), null);
      factory = context.getSocketFactory();
    } catch (GeneralSecurityException e) {
      throw new PostgresException("can't set up TLS: " + e.getMessage(),
          "Check the security settings of this Java installation.");
    }
  }

  /** The driver passes only strings to the constructor. */
  static void configure(Properties properties, ConnectionSettings settings, String host) {
    properties.put("sslfactory", LibpqTls.class.getName());
    properties.put("sslhostnameverifier", HostCheck.class.getName());
    properties.put(HOST, host);
    for (var parameter : List.of(Parameter.SSLPASSWORD, Parameter.SSL_MIN_PROTOCOL_VERSION)) {
      properties.put(parameter.toString(), settings.get(parameter));
    }
    for (var parameter : List.of(Parameter.SSLROOTCERT, Parameter.SSLCRL, Parameter.SSLCERT, Parameter.SSLKEY)) {
      // libpq also skips a missing file that the user named. Here, a typo must not turn off verification.
      boolean required = !settings.given(parameter).isEmpty() || parameter == Parameter.SSLKEY
          || parameter == Parameter.SSLROOTCERT && settings.get(Parameter.SSLMODE).startsWith("verify");
      var file = settings.file(parameter);
      properties.put(parameter.toString(), required || Files.exists(file) ? file.toString() : "");
    }
  }

  /** The driver knows only the IP address, but SNI needs the host name. */
  @Override
  public Socket createSocket(Socket plain, String address, int port, boolean autoClose) throws IOException {
    var socket = (SSLSocket) factory.createSocket(plain, properties.getProperty(HOST), port, autoClose);
    boolean newestOnly = get(Parameter.SSL_MIN_PROTOCOL_VERSION).equals("TLSv1.3");
    socket.setEnabledProtocols(newestOnly ? new String[]{"TLSv1.3"} : new String[]{"TLSv1.3", "TLSv1.2"});
    return socket;
  }

  private TrustManager[] trusted() throws PostgresException {
    if (get(Parameter.SSLROOTCERT).isEmpty()) {
      return new TrustManager[]{new NonValidatingFactory.NonValidatingTM()};
    }
    try {
      return PemFiles.trusted(get(Parameter.SSLROOTCERT), get(Parameter.SSLCRL));
    } catch (IOException | GeneralSecurityException e) {
      throw new PostgresException(e.getMessage(),
          "Set sslrootcert to a PEM file with the server's CA certificate, or to `system` for a public CA."
              + (get(Parameter.SSLCRL).isEmpty() ? "" : " Check sslcrl too."));
    }
  }

  private KeyManager[] identity() throws PostgresException {
    if (get(Parameter.SSLCERT).isEmpty()) {
      return null;
    }
    try {
      var identity = PemFiles.identity(get(Parameter.SSLCERT), get(Parameter.SSLKEY), get(Parameter.SSLPASSWORD));
      var key = Path.of(get(Parameter.SSLKEY));
      int forbidden = Files.getAttribute(key, "unix:uid").equals(0) ? 0037 : 0077;
      if (((int) Files.getAttribute(key, "unix:mode") & forbidden) != 0) {
        throw new PostgresException("other users have access to the private key " + key,
            "Run `chmod 600` on it. If root owns it, 640 works too.");
      }
      return identity;
    } catch (IOException | GeneralSecurityException e) {
      throw new PostgresException(e.getMessage(), "Check sslcert and sslkey. An encrypted key also needs sslpassword.");
    }
  }

  private String get(Parameter parameter) {
    return properties.getProperty(parameter.toString());
  }

  /** Checks the certificate against the host name for {@code sslmode=verify-full}. */
  public static final class HostCheck implements HostnameVerifier {
    private final String host;

    public HostCheck(Properties properties) throws UnknownHostException {
      var name = properties.getProperty(HOST);
      // The driver compares IPv6 addresses as text, so they need the spelling that Java uses for certificates.
      host = name.contains(":") ? InetAddress.getByName(name).getHostAddress() : name;
    }

    @Override
    public boolean verify(String address, SSLSession session) {
      return PGjdbcHostnameVerifier.INSTANCE.verify(host, session);
    }
  }
}
