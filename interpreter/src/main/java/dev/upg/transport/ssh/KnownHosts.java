package dev.upg.transport.ssh;

import dev.upg.transport.host.HostFailure;
import dev.upg.transport.ssh.KnownHostsEntry.Marker;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The keys of known_hosts files, by OpenSSH's rules: any entry with the host's key makes it known; else any entry with
 * another key, of whatever type, makes it a changed one. A host at another port than 22 is known as {@code [host]:port};
 * an entry for the bare name vouches for it too, but can't disagree.
 *
 * @param files the entries of each, in the order of the configuration
 */
record KnownHosts(List<List<KnownHostsEntry>> files) {
  /** What the files say about a key. */
  sealed interface Verdict {
    record Known() implements Verdict {}

    record Unknown() implements Verdict {}

    /** @param place of the entry that disagrees */
    record Changed(String place) implements Verdict {}

    record Revoked(String place) implements Verdict {}
  }

  private static final int SSH_PORT = 22;
  /** Of all connections. */
  private static final UnchangedFiles<KnownHostsEntry> FILES = new UnchangedFiles<>(
      file -> new String(Files.readAllBytes(file), StandardCharsets.UTF_8), KnownHostsEntry::of);

  /** Files that don't exist are empty. */
  static KnownHosts read(String host, List<Path> wanted) throws HostFailure.CannotConnect {
    var entries = new ArrayList<List<KnownHostsEntry>>();
    for (var file : wanted) {
      try {
        entries.add(FILES.read(file));
      } catch (NoSuchFileException missing) {
        continue;
      } catch (IOException e) {
        throw new HostFailure.CannotConnect(host, "Can't read a known_hosts file: " + e.getMessage(),
            "Make the file readable by your user.");
      }
    }
    return new KnownHosts(entries);
  }

  private Stream<KnownHostsEntry> entries() {
    return files.stream().flatMap(List::stream);
  }

  Verdict judge(String host, int port, byte[] key) {
    var revoked = entries()
        .filter(e -> e.marker() == Marker.REVOKED && e.hasKey(key) && isForHost(e, host, port))
        .findFirst();
    if (revoked.isPresent()) {
      return new Verdict.Revoked(revoked.get().place());
    }
    if (plain().anyMatch(e -> e.hasKey(key) && isForHost(e, host, port))) {
      return new Verdict.Known();
    }
    return plain().filter(e -> e.isFor(nameOf(host, port))).findFirst()
        .<Verdict>map(other -> new Verdict.Changed(other.place())).orElseGet(Verdict.Unknown::new);
  }

  /** The types of the keys known for this host: a server that has several keys must show one of these. */
  List<String> keyTypes(String host, int port) {
    return plain().filter(e -> isForHost(e, host, port)).map(KnownHostsEntry::keyType).distinct().toList();
  }

  /** The certificate authority of a host that has no known key of its own. */
  Optional<KnownHostsEntry> onlyAuthority(String host, int port) {
    return entries().filter(e -> e.marker() == Marker.CERT_AUTHORITY && isForHost(e, host, port)).findFirst()
        .filter(authority -> keyTypes(host, port).isEmpty());
  }

  /** Adds a host as OpenSSH does, with the rights OpenSSH gives. */
  static synchronized void add(Path file, String host, int port, String keyType, byte[] key) throws IOException {
    var folder = file.toAbsolutePath().getParent();
    if (!Files.exists(folder)) {
      Files.createDirectories(folder,
          PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
    }
    if (!Files.exists(file)) {
      Files.createFile(file, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
    }
    var text = Files.readString(file, StandardCharsets.ISO_8859_1);
    var line = nameOf(host, port) + " " + keyType + " " + Base64.getEncoder().encodeToString(key) + "\n";
    Files.writeString(file, text.isEmpty() || text.endsWith("\n") ? line : "\n" + line, StandardOpenOption.APPEND);
  }

  static String nameOf(String host, int port) {
    return port == SSH_PORT ? host : "[" + host + "]:" + port;
  }

  private static boolean isForHost(KnownHostsEntry entry, String host, int port) {
    return entry.isFor(nameOf(host, port)) || port != SSH_PORT && entry.isFor(host);
  }

  private Stream<KnownHostsEntry> plain() {
    return entries().filter(e -> e.marker() == Marker.NONE);
  }
}
