package dev.upg.transport.ssh;

import dev.upg.transport.host.HostFailure;
import java.io.IOException;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.security.PublicKey;
import java.security.interfaces.RSAPublicKey;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import net.schmizz.sshj.common.Buffer;
import net.schmizz.sshj.common.KeyType;
import net.schmizz.sshj.transport.verification.HostKeyVerifier;

/** Holds a host's key against known_hosts. sshj only hears yes or no; the reason is kept for the caller. */
final class HostKeyCheck implements HostKeyVerifier {
  private final HostSettings settings;
  private final KnownHosts known;
  private volatile HostFailure failure;
  private volatile String hostKey = "";

  HostKeyCheck(HostSettings settings) throws HostFailure.CannotRun {
    this.settings = settings;
    this.known = KnownHosts.read(settings.name(), settings.knownHostsFiles());
  }

  /** The fingerprint of the key that the server presented. */
  String hostKey() {
    return hostKey;
  }

  /** Why the key was refused. */
  Optional<HostFailure> failure() {
    return Optional.ofNullable(failure);
  }

  @Override
  public boolean verify(String hostname, int port, PublicKey key) {
    if (key instanceof RSAPublicKey rsa && rsa.getModulus().bitLength() < settings.crypto().rsaBits()) {
      failure = new HostFailure.CannotConnect(settings.name(), "The RSA host key of `" + settings.name() + "` has "
          + rsa.getModulus().bitLength() + " bits, but `RequiredRSASize` is " + settings.crypto().rsaBits(),
          "Give the host a longer key, or one of another type.");
      return false;
    }
    var bytes = new Buffer.PlainBuffer().putPublicKey(key).getCompactData();
    var type = KeyType.fromKey(key).toString();
    hostKey = fingerprint(bytes);
    failure = switch (known.judge(settings.keyName(), settings.keyPort(), bytes)) {
      case KnownHosts.Verdict.Known known -> null;
      case KnownHosts.Verdict.Unknown unknown -> unknown(type, bytes);
      case KnownHosts.Verdict.Changed changed ->
        new HostFailure.ChangedHostKey(settings.name(), type, fingerprint(bytes), changed.place());
      case KnownHosts.Verdict.Revoked revoked ->
        HostFailure.CannotConnect.revokedKey(settings.name(), type + " " + fingerprint(bytes), revoked.place());
    };
    return failure == null;
  }

  /** sshj puts the algorithms of these key types first, in its own order. */
  @Override
  public List<String> findExistingAlgorithms(String hostname, int port) {
    return known.keyTypes(settings.keyName(), settings.keyPort());
  }

  private HostFailure unknown(String type, byte[] key) {
    return switch (settings.strictHostKeys()) {
      case ACCEPT -> null;
      case REFUSE -> new HostFailure.UnknownHostKey(settings.name(), settings.ssh(), type, fingerprint(key),
          settings.knownHostsFiles().stream().findFirst().map(Path::toString).orElse("known_hosts"));
      case ADD -> added(type, key);
    };
  }

  private HostFailure added(String type, byte[] key) {
    var file = settings.userKnownHosts().stream().findFirst();
    if (file.isEmpty()) {
      return null;
    }
    try {
      KnownHosts.add(file.get(), settings.keyName(), settings.keyPort(), type, key);
      return null;
    } catch (IOException e) {
      return new HostFailure.CannotConnect(settings.name(),
          "Can't add the new host key to " + file.get() + ": " + e.getMessage(),
          "Make the file writable by your user.");
    }
  }

  /** In OpenSSH's form. */
  static String fingerprint(byte[] key) {
    try {
      var hash = MessageDigest.getInstance("SHA-256").digest(key);
      return "SHA256:" + Base64.getEncoder().withoutPadding().encodeToString(hash);
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("Every JDK has SHA-256", e);
    }
  }
}
