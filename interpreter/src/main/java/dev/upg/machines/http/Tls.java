package dev.upg.machines.http;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.cert.Certificate;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.regex.Pattern;

import javax.net.ssl.KeyManager;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManager;
import javax.net.ssl.TrustManagerFactory;

/** The client side of HTTPS to one host, set up from PEM files. */
public final class Tls {
  private static final char[] NO_PASSWORD = {};
  private final SSLContext context;
  private final String host;

  private Tls(SSLContext context, String host) {
    this.context = context;
    this.host = host;
  }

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
      context.init(key.isEmpty() ? null : identity(certificate, key), ca.isEmpty() ? null : trusted(ca), null);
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

  private static TrustManager[] trusted(String file) throws IOException, GeneralSecurityException {
    var store = emptyStore();
    for (var certificate : certificates(file)) {
      store.setCertificateEntry("ca" + store.size(), certificate);
    }
    var factory = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
    factory.init(store);
    return factory.getTrustManagers();
  }

  private static KeyManager[] identity(String certificate, String key) throws IOException, GeneralSecurityException {
    var chain = certificates(certificate);
    var store = emptyStore();
    store.setKeyEntry("client", privateKey(key, chain.getFirst().getPublicKey().getAlgorithm()), NO_PASSWORD,
        chain.toArray(Certificate[]::new));
    var factory = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
    factory.init(store, NO_PASSWORD);
    return factory.getKeyManagers();
  }

  /** It stays in memory, so PKCS #12's slow key derivation would protect nothing. */
  private static KeyStore emptyStore() throws IOException, GeneralSecurityException {
    var store = KeyStore.getInstance("JKS");
    store.load(null, null);
    return store;
  }

  private static List<Certificate> certificates(String file) throws IOException {
    var found = new ArrayList<Certificate>();
    try {
      for (var block : blocks(file, "CERTIFICATE")) {
        found.add(CertificateFactory.getInstance("X.509").generateCertificate(new ByteArrayInputStream(block)));
      }
    } catch (CertificateException e) {
      throw new IOException("`" + file + "` contains an invalid certificate: " + e.getMessage(), e);
    }
    if (found.isEmpty()) {
      throw new IOException("`" + file + "` contains no PEM certificate");
    }
    return found;
  }

  private static PrivateKey privateKey(String file, String algorithm) throws IOException {
    var keys = blocks(file, "PRIVATE KEY");
    if (keys.isEmpty()) {
      throw new IOException("`" + file + "` contains no unencrypted PKCS #8 key: convert it with "
          + "`openssl pkcs8 -topk8 -nocrypt -in OLD -out NEW`");
    }
    try {
      return KeyFactory.getInstance(algorithm).generatePrivate(new PKCS8EncodedKeySpec(keys.getFirst()));
    } catch (GeneralSecurityException e) {
      throw new IOException("`" + file + "` is not the " + algorithm + " key that the client certificate requires", e);
    }
  }

  private static List<byte[]> blocks(String file, String label) throws IOException {
    try {
      return Pattern.compile("-----BEGIN " + label + "-----([^-]*)-----END ")
          .matcher(Files.readString(Path.of(file), StandardCharsets.ISO_8859_1)).results()
          .map(block -> Base64.getMimeDecoder().decode(block.group(1))).toList();
    } catch (IOException | InvalidPathException e) {
      throw new IOException("There is no readable file `" + file + "` on this machine", e);
    } catch (IllegalArgumentException e) {
      throw new IOException("`" + file + "` is not a valid PEM file", e);
    }
  }
}
