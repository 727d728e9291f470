package dev.upg.cli.terminal;

import dev.upg.language.source.FileErrors;
import dev.upg.language.value.Value;
import dev.upg.transport.host.HostAddress;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * A shell of the person's own on a node, by the system's {@code ssh} with what the run knows of the node; on this machine
 * {@code $SHELL}.
 *
 * @param sshConfig of {@code --ssh-config}
 * @param addresses of the nodes, by name
 * @param practice whether the node is one of a practice cluster: those have no terminals
 * @param tell shows a line
 * @param lend runs before the terminal belongs to the shell, and {@code takeBack} after
 */
public record NodeShell(Map<String, HostAddress> addresses, Optional<Path> sshConfig, boolean practice, String ownShell,
    Consumer<String> tell, Runnable lend, Runnable takeBack) {

  /** Returns when the shell is left. */
  public void open(Value.NodeRef node) throws InterruptedException {
    var command = command(node);
    tell.accept("$ " + String.join(" ", command));
    if (practice) {
      tell.accept("Practice hosts show no prompt. Type commands, then `exit` to return.");
    }
    node.become()
        .ifPresent(user -> tell.accept("The run executes commands as " + user + " on this node: use `sudo -u " + user
            + " …`."));
    lend.run();
    try {
      int code = run(command);
      takeBack.run();
      tell.accept(
          "The shell on " + node.name() + " exited" + (code == 0 ? "." : " with status " + code + "."));
    } catch (IOException e) {
      takeBack.run();
      tell.accept("Can't start `" + command.getFirst() + "` (" + FileErrors.reason(e)
          + "). Run the command above in another terminal, then return here.");
    }
  }

  private static int run(List<String> command) throws IOException, InterruptedException {
    var shell = new ProcessBuilder(command).inheritIO().start();
    try {
      return shell.waitFor();
    } finally {
      shell.destroy();
    }
  }

  public List<String> command(Value.NodeRef node) {
    var address = addresses.get(node.name());
    if (address.local()) {
      return List.of(ownShell);
    }
    var words = new ArrayList<>(List.of(address.arguments().program().orElse("ssh")));
    if (practice) {
      words.add("-T");
    }
    if (address.arguments().configFile().isEmpty()) {
      sshConfig.ifPresent(file -> words.addAll(List.of("-F", file.toString())));
    }
    address.port().ifPresent(port -> words.addAll(List.of("-p", port.toString())));
    address.user().ifPresent(user -> words.addAll(List.of("-l", user)));
    address.identityFile().ifPresent(file -> words.addAll(List.of("-i", file.toString())));
    words.addAll(address.arguments().words());
    words.addAll(List.of("--", address.host()));
    return words;
  }
}
