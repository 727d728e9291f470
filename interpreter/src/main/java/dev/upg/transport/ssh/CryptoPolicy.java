package dev.upg.transport.ssh;

import dev.upg.transport.host.HostFailure.CannotConnect;
import java.util.List;
import java.util.stream.Stream;
import net.schmizz.sshj.common.Factory;

/**
 * The built-in client's algorithms that a host's configuration allows, the preferred one first.
 *
 * @param userKeys patterns, because an agent can hold keys of any type
 * @param rsaBits the smallest RSA key of a host or a user
 */
record CryptoPolicy(List<String> keyExchanges, List<String> ciphers, List<String> macs, List<String> hostKeys,
    List<String> userKeys, int rsaBits) {
  static CryptoPolicy of(OpenSshConfig config, int rsaBits) throws CannotConnect {
    return new CryptoPolicy(allowed(config, "kexalgorithms", Algorithms.KEY_EXCHANGES),
        allowed(config, "ciphers", Algorithms.CIPHERS), allowed(config, "macs", Algorithms.MACS),
        allowed(config, "hostkeyalgorithms", Algorithms.HOST_KEYS),
        patterns(config, "pubkeyacceptedalgorithms", Factory.Named.Util.getNames(Algorithms.HOST_KEYS)), rsaBits);
  }

  boolean allowsUserKey(String algorithm) {
    return HostPattern.anyMatches(userKeys, algorithm);
  }

  private static <T> List<String> allowed(OpenSshConfig config, String keyword, List<Factory.Named<T>> available)
      throws CannotConnect {
    var names = Factory.Named.Util.getNames(available);
    var patterns = patterns(config, keyword, names);
    return patterns.stream().flatMap(pattern -> names.stream().filter(name -> HostPattern.matches(pattern, name)))
        .filter(name -> HostPattern.anyMatches(patterns, name)).distinct().toList();
  }

  /**
   * A list replaces the defaults, unless it starts with {@code +} (append), {@code ^} (prepend) or {@code -} (remove).
   *
   * @throws CannotConnect if it adds an algorithm that isn't available, or leaves none that is
   */
  private static List<String> patterns(OpenSshConfig config, String keyword, List<String> available)
      throws CannotConnect {
    var line = config.line(keyword);
    if (line.isEmpty()) {
      return List.of("*");
    }
    var text = line.get().arguments().getFirst();
    var sign = text.matches("[-+^].*") ? text.substring(0, 1) : "";
    var listed = List.of(text.substring(sign.length()).split(","));
    var patterns = switch (sign) {
      case "+" -> List.of("*");
      case "^" -> Stream.concat(listed.stream(), Stream.of("*")).toList();
      case "-" -> Stream.concat(listed.stream().map(name -> "!" + name), Stream.of("*")).toList();
      default -> listed;
    };
    boolean addsOthers = (sign.equals("+") || sign.equals("^")) && !available.containsAll(listed);
    if (addsOthers || available.stream().noneMatch(name -> HostPattern.anyMatches(patterns, name))) {
      throw config.unsupported(line.get().place(), "`" + line.get().spelling() + " " + text + "`");
    }
    return patterns;
  }
}
