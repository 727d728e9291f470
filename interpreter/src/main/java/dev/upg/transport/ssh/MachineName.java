package dev.upg.transport.ssh;

import java.net.Inet6Address;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.ByteBuffer;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Names and addresses of machines in the one form in which OpenSSH looks them up in known_hosts. */
final class MachineName {
  private static final int GROUPS = 8;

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
    var bytes = ByteBuffer.wrap(address.getAddress()).asCharBuffer();
    int start = GROUPS;
    int length = 1;
    for (int from = 0; from < GROUPS; from++) {
      int to = from;
      while (to < GROUPS && bytes.get(to) == 0) {
        to++;
      }
      if (to - from > length) {
        start = from;
        length = to - from;
      }
    }
    return start == GROUPS
        ? groups(bytes, 0, GROUPS)
        : groups(bytes, 0, start) + "::" + groups(bytes, start + length, GROUPS);
  }

  private static String groups(java.nio.CharBuffer address, int from, int to) {
    return IntStream.range(from, to).mapToObj(i -> Integer.toHexString(address.get(i)))
        .collect(Collectors.joining(":"));
  }
}
