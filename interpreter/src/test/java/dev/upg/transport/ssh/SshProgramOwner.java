package dev.upg.transport.ssh;

import dev.upg.transport.host.Command;
import dev.upg.transport.host.OutputListener;
import dev.upg.transport.openssh.OpenSshConnector;
import dev.upg.transport.openssh.OpenSshOptions;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;

/** A process that has a connection and is killed. Arguments: a configuration, a port. */
final class SshProgramOwner {
  private SshProgramOwner() {}

  public static void main(String[] arguments) throws Exception {
    var options = new OpenSshOptions("ssh", Optional.of(Path.of(arguments[0])), SshFiles.NOBODY, Duration.ofSeconds(4));
    var host = new OpenSshConnector(options).host(SshFiles.address(Integer.parseInt(arguments[1])));
    var hi = host.execute(Command.of("echo hi", Duration.ofMinutes(5)), OutputListener.NONE);
    System.out.print(hi.stdout());
    System.out.flush();
    Thread.sleep(Duration.ofMinutes(1));
  }
}
