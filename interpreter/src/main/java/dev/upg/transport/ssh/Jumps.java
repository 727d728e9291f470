package dev.upg.transport.ssh;

import dev.upg.transport.host.HostAddress;
import dev.upg.transport.host.HostFailure.CannotConnect;
import dev.upg.transport.host.JumpHosts;
import dev.upg.transport.host.SshArguments;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Reads over which hosts the way goes. A {@code ProxyCommand} that is {@code ssh -W %h:%p HOST}, which is what people wrote before
 * there was {@code ProxyJump}, means the same.
 *
 * @param home of the user
 * @param isOtherFile whether the target's configuration isn't the user's own
 * @param target what {@code -W} has to ask for
 */
record Jumps(OpenSshConfig config, Tokens tokens, Optional<Path> configFile, Path home, boolean isOtherFile,
    String hostName, int port) {
  private static final Pattern QUIETLY = Pattern.compile("\\s*2>\\s*/dev/null$");
  /** What a shell does more with than splitting words. */
  private static final Pattern OF_SHELLS = Pattern.compile("[|;&$`<>(){}*?\\n]");

  /**
   * {@code ProxyJump} counts when no {@code ProxyCommand} stands before it, {@code none} or not. After {@code ProxyJump none} a
   * {@code ProxyCommand} counts, as with OpenSSH 10.3 and newer, and Debian's 9.2.
   */
  List<HostAddress> read() throws CannotConnect {
    var jump = config.line("proxyjump");
    if (jump.isPresent() && !isNone(jump.get()) && config.isFirst("proxyjump", "proxycommand")) {
      return chain(jump.get());
    }
    var command = config.line("proxycommand");
    return command.isEmpty() || isNone(command.get()) ? List.of() : List.of(ofCommand(command.get()));
  }

  private static boolean isNone(ConfigLine line) {
    return line.arguments().getFirst().equalsIgnoreCase("none");
  }

  /** The hosts have the same configuration file, but none of the target's other arguments. */
  private List<HostAddress> chain(ConfigLine line) throws CannotConnect {
    try {
      var arguments = new SshArguments(configFile, List.of());
      return JumpHosts.chain(tokens.replaced(line, line.arguments().getFirst()), arguments);
    } catch (IllegalArgumentException e) {
      throw config.invalid(line.place() + ": " + e.getMessage());
    }
  }

  private HostAddress ofCommand(ConfigLine line) throws CannotConnect {
    var text = QUIETLY.matcher(tokens.replaced(line, line.text())).replaceFirst("").replaceFirst("^exec\\s+", "");
    var words = new ArrayList<String>();
    if (!OF_SHELLS.matcher(text).find() && ConfigLine.split(text, words)
        && !words.isEmpty() && SshArguments.isUsualProgram(words.getFirst())) {
      try {
        var command = SshArguments.read(words.subList(1, words.size()));
        var forward = command.forward().orElse("");
        if (command.operands().size() == 1
            && (forward.equals(hostName + ":" + port) || forward.equals("[" + hostName + "]:" + port))) {
          return JumpHosts.of(command.operands().getFirst(), own(command.arguments()));
        }
      } catch (IllegalArgumentException e) {
        throw config.invalid(line.place() + ": " + e.getMessage());
      }
    }
    throw config.unsupported(line.place(), "this `ProxyCommand`");
  }

  /** That {@code ssh} knows nothing of the configuration file given to the target. */
  private SshArguments own(SshArguments arguments) {
    var usual = home.resolve(".ssh/config");
    return arguments.configFile().isPresent() || !isOtherFile
        ? arguments
        : new SshArguments(Optional.of(Files.exists(usual) ? usual : Path.of("none")), arguments.settings());
  }
}
