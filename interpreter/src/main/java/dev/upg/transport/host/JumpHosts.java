package dev.upg.transport.host;

import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;

/** Reads the hosts of a {@code ProxyJump}, for both SSH clients: {@code [user@]host[:port]} or {@code ssh://[user@]host[:port]}. */
public final class JumpHosts {
  /** A longer chain counts as a loop. */
  public static final int LONGEST = 16;

  private static final Pattern JUMP = Pattern.compile("(?:ssh://)?(?:(?<user>.*)@)?"
      + "(?:\\[(?<ip>[^]]*)]|(?<host>[^:\\[]*|[^:\\[]*:[^:\\[]*:[^\\[]*))(?::(?<port>[^:]*))?");

  private JumpHosts() {}

  /** The hosts of a list, as {@link #of} reads each. */
  public static List<HostAddress> chain(String text, SshArguments arguments) {
    return text.equalsIgnoreCase("none")
        ? List.of()
        : Arrays.stream(text.split(",", -1)).map(one -> of(one.strip(), arguments)).toList();
  }

  /**
   * One host.
   *
   * @throws IllegalArgumentException with a message for the user, when the text isn't of that form
   */
  public static HostAddress of(String text, SshArguments arguments) {
    var jump = JUMP.matcher(text);
    var host = jump.matches() ? Objects.requireNonNullElse(jump.group("ip"), jump.group("host")) : "";
    if (host.isEmpty() || host.startsWith("-")) {
      throw new IllegalArgumentException(
          (text.isEmpty() ? "an empty name" : "`" + text + "`") + " isn't a valid jump host");
    }
    return new HostAddress(host, Optional.ofNullable(jump.group("port")).map(JumpHosts::port),
        Optional.ofNullable(jump.group("user")), Optional.empty(), arguments, false);
  }

  public static HostFailure.CannotConnect loop(String host) {
    return new HostFailure.CannotConnect(host,
        "The `ProxyJump` chain to `" + host + "` has more than " + LONGEST + " hosts; it is probably a loop",
        "Set `ProxyJump none` for the first jump host in the OpenSSH configuration.");
  }

  private static int port(String text) {
    if (text.matches("[0-9]{1,5}") && Integer.parseInt(text) >= 1 && Integer.parseInt(text) <= 65535) {
      return Integer.parseInt(text);
    }
    throw new IllegalArgumentException("`" + text + "` isn't a valid port");
  }
}
