package dev.upg.transport.ssh;

import java.net.Inet6Address;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.Comparator;
import java.util.Locale;
import java.util.regex.Pattern;

/** Names and addresses of machines in the one form in which OpenSSH looks them up in known_hosts. */
final class MachineName {
  private static final Pattern ZEROS = Pattern.compile("\\b0(:0)+\\b");

  private MachineName() {}

  /** Names in lower case; IPv6 addresses as short as they can be written: {@code 2001:DB8:0::1} is {@code 2001:db8::1}. */
  static String canonical(String name) {
    var lower = name.toLowerCase(Locale.ROOT);
    int zone = lower.indexOf('%');
    var text = zone < 0 ? lower : lower.substring(0, zone);
    if (text.indexOf(':') < 0) {
      return lower;
    }
    try {
      // With a colon it is an address or nothing: nobody is asked for it.
      return InetAddress.getByName(text) instanceof Inet6Address address
          ? shortest(address) + lower.substring(text.length())
          : lower;
    } catch (UnknownHostException e) {
      return lower;
    }
  }

  /** By RFC 5952: the first of the longest runs of zeros is left out. */
  private static String shortest(Inet6Address address) {
    var full = address.getHostAddress();
    return ZEROS.matcher(full).results().max(Comparator.comparingInt(run -> run.group().length()))
        .map(run -> (full.substring(0, run.start()) + "::" + full.substring(run.end())).replaceAll(":{3,}", "::"))
        .orElse(full);
  }
}
