package dev.upg.transport.host;

import java.nio.file.Path;
import java.util.Optional;

/**
 * How to reach a machine, as far as the inventory says; what is empty comes from the user's OpenSSH configuration, then
 * from OpenSSH's defaults.
 *
 * @param host the name looked up in the OpenSSH configuration and, unless that says otherwise, connected to
 * @param arguments count after the port, user and identity file given here, and before the configuration
 * @param local true: commands run on this machine, without SSH
 */
public record HostAddress(String host, Optional<Integer> port, Optional<String> user, Optional<Path> identityFile,
    SshArguments arguments, boolean local) {
  public HostAddress(String host, Optional<Integer> port, Optional<String> user, Optional<Path> identityFile,
      boolean local) {
    this(host, port, user, identityFile, SshArguments.NONE, local);
  }

  public static HostAddress ofLocalMachine() {
    return new HostAddress("localhost", Optional.empty(), Optional.empty(), Optional.empty(), true);
  }

  /**
   * The command that reaches the host by hand.
   *
   * @param configFile the one that {@code ssh} wouldn't read by itself, unless the arguments name their own
   */
  public String byHand(Optional<Path> configFile, Optional<Integer> shownPort) {
    var words = arguments.words();
    return arguments.program().orElse("ssh")
        + configFile.filter(file -> arguments.configFile().isEmpty()).map(file -> " -F " + file).orElse("")
        + (words.isEmpty() ? "" : " " + ShellQuote.words(words)) + shownPort.map(number -> " -p " + number).orElse("")
        + " " + user.map(name -> name + "@").orElse("") + host;
  }
}
