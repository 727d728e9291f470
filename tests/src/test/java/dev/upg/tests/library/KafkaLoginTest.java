package dev.upg.tests.library;

import static dev.upg.tests.library.KafkaStandIns.assertContains;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Path;
import java.util.Map;
import java.util.Properties;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The properties that the admin tools get from a broker's own configuration. */
class KafkaLoginTest {
  private static final String SCRAM = """
      listener.security.protocol.map=OUTER:SSL, INNER:SASL_SSL
      sasl.mechanism.inter.broker.protocol = SCRAM-SHA-512
      """;

  @TempDir
  private Path home;
  private KafkaStandIns kafka;

  @BeforeEach
  void install() throws IOException {
    kafka = new KafkaStandIns(home);
    kafka.inventory("port=0\nbroker_login=INNER\njaas_config=jaas.conf");
    kafka.tool("topics", "cat \"$2\"");
  }

  private String output(String server) throws IOException {
    kafka.file("config/server.properties", server);
    return kafka.run("""
        let result = probe n4 in n4.home accept [0, 1] "${cluster.tool(n4, "topics")}"
        say result.stdout + result.stderr
        """);
  }

  private Properties client(String server) throws IOException {
    var properties = new Properties();
    properties.load(new StringReader(output(server)));
    return properties;
  }

  @Test
  void theListenersOwnSettingsTakePrecedence() throws IOException {
    assertEquals(Map.of("security.protocol", "SSL", "ssl.keystore.location", "/inner", "ssl.key.password", "a=b\\",
        "config.providers", "file"), client("""
            listener.security.protocol.map=INNER:SSL\r
            listener.name.inner.ssl.keystore.location : /inner\r
            listener.name.outer.ssl.keystore.location=/outer
            ssl.keystore.location=/general
            # ssl.key.password=old \\
            ssl.key.password=a=b\\\\
            config.providers=file
            log.dirs=/data
            """));
  }

  @Test
  void aLoginInThePropertiesNeedsNoJaasFile() throws IOException {
    var client = client(SCRAM + """
        listener.name.inner.plain.sasl.jaas.config=Plain required;
        listener.name.inner.scram-sha-512.sasl.jaas.config=Scram required \\
          username="b";
        """);
    assertEquals("Scram required username=\"b\";", client.getProperty("sasl.jaas.config"));
    assertEquals("SCRAM-SHA-512", client.getProperty("sasl.mechanism"));
    assertEquals("SASL_SSL", client.getProperty("security.protocol"));
  }

  @Test
  void theJaasFileGivesTheModuleOfTheListenerAndTheMechanism() throws IOException {
    kafka.file("jaas.conf", """
        KafkaServer { a.ScramLoginModule required username="general"; };
        /* "old" { **/ inner.KafkaServer {
          a.PlainLoginModule required username="plain"; // the clients";
          a.ScramLoginModule required
        password="};//\\"&";
          a.Krb5LoginModule required principal="scram";
        };
        """);
    assertEquals("a.ScramLoginModule required password=\"};//\\\"&\";", client(SCRAM).getProperty("sasl.jaas.config"));
  }

  @Test
  void withoutALoginTheMessageAsksForOne() throws IOException {
    assertContains("jaas.conf is not readable", output(SCRAM));
    kafka.file("jaas.conf", "Client { a.DigestLoginModule required; };");
    assertContains("found no SCRAM-SHA-512 login of the broker: set `client_config`", output(SCRAM));
  }

  @Test
  void theLoginIsInAPrivateFileWithoutAName() throws IOException {
    kafka.tool("topics", "stat -L -c '%F, mode %a, %h links' \"$2\"");
    assertContains("regular file, mode 600, 0 links", output("listener.security.protocol.map=INNER:SSL\n"));
  }

  @Test
  void aClientConfigurationTakesPrecedence() throws IOException {
    kafka.inventory("port=0\nbroker_login=INNER\nclient_config=admin.properties");
    kafka.tool("topics", "shift 2; echo \"$*\"");
    assertEquals("--command-config admin.properties", output(SCRAM).strip());
  }
}
