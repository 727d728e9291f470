package dev.upg.transport.ssh;

import dev.upg.transport.host.HostFailure;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import net.schmizz.sshj.SSHClient;
import net.schmizz.sshj.Service;
import net.schmizz.sshj.common.Buffer;
import net.schmizz.sshj.common.Message;
import net.schmizz.sshj.common.SSHPacket;
import net.schmizz.sshj.transport.TransportException;
import net.schmizz.sshj.userauth.UserAuthException;
import net.schmizz.sshj.userauth.method.AbstractAuthMethod;

/**
 * Logs in to one server by public keys: first what the agent holds (only the configured identities, when the
 * configuration says so), then the identity files, of each the certificate before the plain key.
 */
final class Authentication {
  /** A person may have to type a passphrase or touch a key; servers hang up after two minutes by themselves. */
  private static final int TIMEOUT_MILLIS = 120_000;

  private final SSHClient client;
  private final HostSettings settings;
  private final List<KeyFile> files = new ArrayList<>();
  private final List<String> tried = new ArrayList<>();
  private final Set<String> offered = new HashSet<>();

  Authentication(SSHClient client, HostSettings settings, PassphraseSource passphrases) {
    this.client = client;
    this.settings = settings;
    for (var identity : settings.identities()) {
      var file = new KeyFile(identity, client.getTransport().getConfig(), passphrases);
      if (file.exists() || settings.givenIdentities()) {
        files.add(file);
      }
    }
  }

  /** @throws TransportException when the connection breaks, which some servers do after too many keys */
  void logIn() throws HostFailure.KeyRefused, TransportException {
    boolean in = settings.agent().isPresent() && byAgent(settings.agent().get());
    for (int i = 0; !in && i < files.size(); i++) {
      in = byFile(files.get(i));
    }
    if (!in) {
      throw refused("SSH authentication failed for `" + settings.name() + "`");
    }
  }

  HostFailure.KeyRefused refused(String message) {
    var methods = client.getUserAuth().getAllowedMethods();
    var keysOnly = methods.isEmpty() || methods.contains("publickey");
    return new HostFailure.KeyRefused(settings.name(), message,
        "user `" + settings.user() + "`; " + (tried.isEmpty() ? "no keys found" : String.join("; ", tried))
            + (keysOnly ? "" : "; the server only accepts " + String.join(", ", methods))
            + (methods.stream().allMatch("publickey"::equals)
                ? ""
                : "; logins without a key need `--transport openssh`"));
  }

  private boolean byAgent(Path socket) throws TransportException {
    var agent = new Agent(socket);
    List<Agent.Key> keys;
    try {
      keys = agent.keys();
    } catch (IOException e) {
      tried.add("ssh-agent at " + socket + " is not responding: " + e.getMessage());
      return false;
    }
    for (var key : keys) {
      var offer = new OfferedKey("agent key " + key.comment(), key.blob(),
          (algorithm, data) -> agent.sign(key.blob(), data, algorithm));
      if ((!settings.identitiesOnly() || isIdentity(key.blob())) && offer(offer)) {
        return true;
      }
    }
    return false;
  }

  private boolean isIdentity(byte[] blob) {
    for (var file : files) {
      try {
        if (file.offers().stream().anyMatch(offer -> Arrays.equals(offer.blob(), blob))) {
          return true;
        }
      } catch (IOException e) {
        // The file's turn comes later; it is reported then.
        continue;
      }
    }
    return false;
  }

  private boolean byFile(KeyFile file) throws TransportException {
    try {
      for (var key : file.offers()) {
        if (offer(key)) {
          return true;
        }
      }
    } catch (NoSuchFileException e) {
      tried.add(file.path() + ": no such file");
    } catch (IOException e) {
      tried.add(file.path() + ": " + e.getMessage());
    }
    return false;
  }

  private boolean offer(OfferedKey key) throws TransportException {
    if (!offered.add(Arrays.toString(key.blob()))) {
      return false;
    }
    var algorithms = key.algorithms().stream().filter(settings.crypto()::allowsUserKey).toList();
    if (algorithms.isEmpty() || key.isRsaShorterThan(settings.crypto().rsaBits())) {
      tried.add(key.label() + " (" + key.type() + "): not allowed by "
          + (algorithms.isEmpty() ? "`PubkeyAcceptedAlgorithms`" : "`RequiredRSASize`"));
      return false;
    }
    for (var algorithm : algorithms) {
      try {
        if (client.getUserAuth().authenticate(settings.user(), (Service) client.getConnection(),
            new PublicKeyMethod(key, algorithm), TIMEOUT_MILLIS)) {
          return true;
        }
      } catch (UserAuthException e) {
        offered.remove(Arrays.toString(key.blob()));
        tried.add(key.label() + ": " + e.getMessage());
        return false;
      }
    }
    tried.add(key.label() + " (" + key.type() + "): refused");
    return false;
  }

  /**
   * The {@code publickey} method of RFC 4252 for a key of which only the public half need be at hand: sshj's own wants a
   * private key of the JDK, which an agent never gives, and signs RSA certificates by SHA-1 only.
   */
  private static final class PublicKeyMethod extends AbstractAuthMethod {
    private final OfferedKey key;
    private final String algorithm;

    PublicKeyMethod(OfferedKey key, String algorithm) {
      super("publickey");
      this.key = key;
      this.algorithm = algorithm;
    }

    /** Asks whether the server would take the key; nothing is signed yet. */
    @Override
    protected SSHPacket buildReq() throws UserAuthException {
      return request(false);
    }

    @Override
    public void handle(Message message, SSHPacket packet) throws UserAuthException, TransportException {
      if (message != Message.USERAUTH_60) {
        super.handle(message, packet);
        return;
      }
      var signed = request(true);
      try {
        var data = new Buffer.PlainBuffer().putString(params.getTransport().getSessionID()).putBuffer(signed)
            .getCompactData();
        signed.putString(key.signer().sign(algorithm, data));
      } catch (IOException e) {
        throw new UserAuthException(e.getMessage(), e);
      }
      params.getTransport().write(signed);
    }

    private SSHPacket request(boolean isSigned) throws UserAuthException {
      return super.buildReq().putBoolean(isSigned).putString(algorithm).putString(key.blob());
    }
  }
}
