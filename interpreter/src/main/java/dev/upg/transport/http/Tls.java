package dev.upg.transport.http;

import dev.upg.transport.tls.PemFiles;
import java.io.IOException;
import java.net.Socket;
import java.security.GeneralSecurityException;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;

/** The client side of HTTPS to one host, set up from PEM files. */
public record Tls(SSLContext context, String host) {
  /**
   * An empty file name stands for the default: Java's trust store, and no client certificate.
   *
   * @param host what the server's certificate must be valid for; the socket itself always goes to a local port
   * @throws IOException with a message for the user
   */
  public static Tls of(String host, String ca, String certificate, String key) throws IOException {
    if (certificate.isEmpty() != key.isEmpty()) {
      throw new IOException("A client certificate requires both `certificate` and `key`");
    }
    try {
      var context = SSLContext.getInstance("TLS");
      context.init(key.isEmpty() ? null : PemFiles.identity(certificate, key, ""),
          ca.isEmpty() ? null : PemFiles.trusted(ca, ""), null);
      return new Tls(context, host);
    } catch (GeneralSecurityException e) {
      throw new IOException("Can't set up TLS: " + e.getMessage(), e);
    }
  }

  Socket handshake(Socket plain) throws IOException {
    var socket = (SSLSocket) context.getSocketFactory().createSocket(plain, host, plain.getPort(), true);
    var parameters = socket.getSSLParameters();
    parameters.setEndpointIdentificationAlgorithm("HTTPS");
    socket.setSSLParameters(parameters);
    socket.startHandshake();
    return socket;
  }
}
