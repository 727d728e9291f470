package dev.upg.tests.ci;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.net.httpserver.HttpServer;
import com.sun.net.httpserver.SimpleFileServer;
import dev.upg.Thorough;
import dev.upg.tests.ci.Checkout.Result;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The GitHub action and the GitLab job take upg from a package on a loopback server. */
@Thorough
final class PackageDownloadTest {
  @TempDir
  private Path folder;
  private Checkout checkout;
  private HttpServer server;

  @BeforeEach
  void publish() throws Exception {
    checkout = new Checkout(folder);
    checkout.write("mine.upg", "playbook \"Mine\"\n\nsay \"x\"\n");
    var launcher = Files.createDirectories(folder.resolve("upg-1.0/bin")).resolve("upg");
    Files.move(checkout.upg().resolve("upg"), launcher);
    Files.writeString(launcher, Files.readString(launcher).replace("\nexec ", "\ntouch started\nexec "));
    Files.writeString(folder.resolve("upg-1.0/shipped.upg"), "not to be linted");
    assertEquals(0, checkout.run(Map.of(), List.of("tar", "-czf", "../upg.tar.gz", "-C", "..", "upg-1.0")).code());
    server = SimpleFileServer.createFileServer(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), folder,
        SimpleFileServer.OutputLevel.NONE);
    server.createContext("/redirect", exchange -> {
      exchange.getResponseHeaders().add("Location", url("upg.tar.gz"));
      exchange.sendResponseHeaders(302, -1);
      exchange.close();
    });
    server.start();
  }

  @AfterEach
  void stop() {
    server.stop(0);
  }

  @ParameterizedTest
  @ValueSource(strings = {"github", "gitlab"})
  void lintsWithThePackage(String service) throws Exception {
    var clean = lint(service, url("redirect"), sum("upg.tar.gz").toUpperCase(Locale.ROOT));
    assertEquals(0, clean.code(), clean::toString);
    assertTrue(Files.exists(checkout.work().resolve("started")));
    checkout.write("mine.upg", "playbook \"Mine\"\n\nsay texd\n");
    var wrong = lint(service, url("upg.tar.gz"), sum("upg.tar.gz"));
    assertEquals(1, wrong.code(), wrong::toString);
    assertTrue(wrong.out().contains("UPG2001"), wrong::toString);
  }

  @ParameterizedTest
  @ValueSource(strings = {"github", "gitlab"})
  void runsNothingButAVerifiedPackage(String service) throws Exception {
    var sum = sum("upg.tar.gz");
    assertRefused("SHA-256 is " + sum, lint(service, url("upg.tar.gz"), "0".repeat(64)));
    assertRefused("SHA-256 is " + sum, lint(service, url("upg.tar.gz"), "*"));
    assertRefused("set both", lint(service, url("upg.tar.gz"), ""));
    assertRefused("set both", lint(service, "", sum));
    assertRefused("can't download", lint(service, url("missing.tar.gz"), sum));
    assertRefused("doesn't run here", lint(service, url("work/mine.upg"), sum("work/mine.upg")));
  }

  @Test
  void theJobRefusesTwoSources() throws Exception {
    assertRefused("not both", checkout.job(
        Map.of("UPG_PACKAGE_URL", url("upg.tar.gz"), "UPG_PACKAGE_SHA256", sum("upg.tar.gz"), "UPG_REPOSITORY",
            "upg")));
  }

  private void assertRefused(String reason, Result result) {
    assertEquals(2, result.code(), result::toString);
    assertTrue(result.out().contains(reason), result::toString);
    assertTrue(Files.notExists(checkout.work().resolve("started")));
  }

  private Result lint(String service, String url, String sum) throws Exception {
    var inputs = Map.of("UPG_PACKAGE_URL", url, "UPG_PACKAGE_SHA256", sum);
    return service.equals("github") ? checkout.action(inputs) : checkout.job(inputs);
  }

  private String url(String file) {
    return "http://127.0.0.1:" + server.getAddress().getPort() + "/" + file;
  }

  private String sum(String file) throws Exception {
    return HexFormat.of()
        .formatHex(MessageDigest.getInstance("SHA-256").digest(Files.readAllBytes(folder.resolve(file))));
  }
}
