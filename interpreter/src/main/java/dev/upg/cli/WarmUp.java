package dev.upg.cli;

import dev.upg.cli.terminal.Environment;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPairGenerator;
import java.security.Signature;
import java.util.ArrayList;
import java.util.List;

/**
 * What Java does once to find out which classes commands need: it checks files, and runs a playbook on a host of this machine, which
 * fails and is gone on with. The launcher keeps these classes, loaded and linked, for fast starts. The host is another process, so that what only a practice
 * cluster needs isn't kept: all that is kept is loaded at every start.
 */
public final class WarmUp {
  /** It is in the jar of the practice clusters, which this one doesn't depend on. */
  private static final String HOST = "dev.upg.clusters.host.SingleHost";

  private static final String PLAYBOOK = """
      playbook "Warm-up"
      param times: int = 1
      inventory { group nodes { nodes 1..; home: path } }
      probe answers(node: node { home: path }) -> bool {
        return (probe node in node.home accept [0, 1] "echo up").stdout.trim() == "up"
      }
      require nodes.all(node -> answers(node)) else "it doesn't answer"
      foreach node in nodes batch times {
        step "change ${node.name}" { remote node in node.home timeout 1m "echo done" }
        require (probe node in node.home accept [0, 1] "test -e goes-on").code == 0 else "it goes on later"
        wait until answers(node) 2 times every 10ms timeout 1m
      }
      """;

  private WarmUp() {}

  /** @param arguments what is checked */
  public static void main(String[] arguments) throws IOException, InterruptedException, GeneralSecurityException {
    var environment = Environment.ofProcess();
    var lint = new ArrayList<>(List.of("lint"));
    lint.addAll(List.of(arguments));
    Main.execute(environment, lint.toArray(String[]::new));
    useKeysOfOpenSsh();
    System.exit(run(environment));
  }

  /** The host of the warm-up has keys of another type. */
  private static void useKeysOfOpenSsh() throws GeneralSecurityException {
    var keys = KeyPairGenerator.getInstance("Ed25519").generateKeyPair();
    var signature = Signature.getInstance("Ed25519");
    signature.initSign(keys.getPrivate());
    signature.update(new byte[1]);
    var signed = signature.sign();
    signature.initVerify(keys.getPublic());
    signature.update(new byte[1]);
    signature.verify(signed);
  }

  /** The exit status of going on. */
  private static int run(Environment environment) throws IOException, InterruptedException {
    var host = new ProcessBuilder(Path.of(System.getProperty("java.home"), "bin", "java").toString(), "-cp", System
        .getProperty("java.class.path"), HOST).redirectError(ProcessBuilder.Redirect.INHERIT)
        .start();
    try (var said = new BufferedReader(new InputStreamReader(host.getInputStream()))) {
      var work = Path.of(said.readLine());
      var config = said.readLine();
      var port = said.readLine();
      Files.writeString(work.resolve("warm-up.upg"), PLAYBOOK);
      Files.writeString(work.resolve("hosts.yml"), """
          nodes:
            hosts:
              node: { ansible_host: 127.0.0.1, ansible_port: %s, home: "%s" }
          """.formatted(port, work));
      var there = environment.in(work);
      Main.execute(there, "run", "warm-up.upg", "-i", "hosts.yml", "--ssh-config", config, "--store", "local");
      Files.createFile(work.resolve("goes-on"));
      return Main.execute(there, "resume", "--store", "local");
    } finally {
      host.getOutputStream().close();
      host.waitFor();
    }
  }
}
