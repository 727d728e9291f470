package dev.upg.tests.http;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsParameters;

import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.util.Base64;

import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;

/** A new certificate for 127.0.0.1, which a server presents and also requires of its clients. */
final class SelfSigned extends HttpsConfigurator {
  private static final String PASSWORD = "for-this-test";

  private SelfSigned(SSLContext context) {
    super(context);
  }

  /** Also writes {@code cert.pem} and {@code key.pem}, with Windows line endings. */
  static SelfSigned create(Path folder) throws Exception {
    var file = folder.resolve("store.p12");
    var keytool = new ProcessBuilder(System.getProperty("java.home") + "/bin/keytool", "-genkeypair", "-alias", "test",
        "-keyalg", "EC", "-dname", "CN=test", "-ext", "san=ip:127.0.0.1", "-keystore", file.toString(), "-storepass",
        PASSWORD).redirectErrorStream(true).start();
    var output = new String(keytool.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertEquals(0, keytool.waitFor(), output);
    var store = KeyStore.getInstance(file.toFile(), PASSWORD.toCharArray());
    Files.writeString(folder.resolve("cert.pem"), pem("CERTIFICATE", store.getCertificate("test").getEncoded()));
    Files.writeString(folder.resolve("key.pem"),
        pem("PRIVATE KEY", store.getKey("test", PASSWORD.toCharArray()).getEncoded()));
    var keys = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
    keys.init(store, PASSWORD.toCharArray());
    var trust = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
    trust.init(store);
    var context = SSLContext.getInstance("TLS");
    context.init(keys.getKeyManagers(), trust.getTrustManagers(), null);
    return new SelfSigned(context);
  }

  private static String pem(String label, byte[] content) {
    return "-----BEGIN %s-----\r\n%s\r\n-----END %1$s-----\r\n".formatted(label,
        Base64.getMimeEncoder().encodeToString(content));
  }

  @Override
  public void configure(HttpsParameters connection) {
    var parameters = getSSLContext().getDefaultSSLParameters();
    parameters.setNeedClientAuth(true);
    connection.setSSLParameters(parameters);
  }
}
