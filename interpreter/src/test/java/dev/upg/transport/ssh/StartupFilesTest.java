package dev.upg.transport.ssh;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.upg.Sshd;
import dev.upg.Thorough;
import dev.upg.transport.host.Command;
import dev.upg.transport.host.CommandResult;
import dev.upg.transport.host.Connector;
import dev.upg.transport.host.Host;
import dev.upg.transport.host.OutputListener;
import dev.upg.transport.openssh.OpenSshConnector;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What the files of a user's shell say, such as aliases for people at a terminal, doesn't change what a command does or prints. */
@Execution(ExecutionMode.CONCURRENT)
final class StartupFilesTest {
  private static final Duration LONG = Duration.ofMinutes(5);
  private static final String NO_LOCALE = "xx_XX.UTF-8";
  private static final String POSIX = """
      echo welcome; echo welcome >&2
      alias cp='cp -i' cat='echo alias'
      mv() { echo function; }
      export FROM_FILES=yes
      """;
  /** `cp -i` takes the end of its input for a no. */
  private static final String TEXT = "echo new >new; echo old >old; cp new old; mv old moved; cat moved; printf %s \"$FROM_FILES\"";

  @TempDir
  Path folder;

  /** Where sh has no pipefail, another shell runs the commands: bash reads its files for whoever comes by SSH. */
  @Test
  void theShellOfCommandsReadsNone() throws Exception {
    var home = Files.createDirectory(folder.resolve("user"));
    Files.writeString(home.resolve(".bashrc"), POSIX);
    var files = SshFiles.in(folder);
    files.key("id_ecdsa", "-t", "ecdsa");
    try (var server = new MinaServer(Map.of("HOME", home.toString(), "SHELL", "/bin/sh", "SHLVL", "0", "SSH_CLIENT",
        "127.0.0.1 1 2", "LC_ALL", NO_LOCALE))) {
      server.authorize(files.publicKey("id_ecdsa"));
      files.know(server.port(), server.publicHostKey());
      try (var connector = new SshConnector(files.options())) {
        runsUntouched(connector.host(SshFiles.address(server.port())), home, "");
      }
    }
  }

  /** What a login shell exports is there, as it is by {@code ssh HOST COMMAND}. */
  @Thorough
  @ParameterizedTest
  @ValueSource(strings = {"bash", "zsh", "fish", "tcsh", "dash", "ksh", "busybox"})
  void aLoginShellOnlyExports(String shell) throws Exception {
    Sshd.assumeInstalled();
    var program = Path.of("/usr/bin", shell);
    assumeTrue(Files.isExecutable(program), shell + " isn't installed, so it isn't tried as a login shell");
    var files = SshFiles.in(folder);
    files.key("key", "-t", "ed25519");
    files.configure();
    var home = Files.createDirectories(folder.resolve("server/.config/fish")).getParent().getParent();
    for (var name : List.of(".bashrc", ".zshenv")) {
      Files.writeString(home.resolve(name), POSIX);
    }
    Files.writeString(home.resolve(".tcshrc"), "echo welcome\nalias cp 'cp -i'\nsetenv FROM_FILES yes\n");
    Files.writeString(home.resolve(".config/fish/config.fish"),
        "echo welcome\nalias cp 'cp -i'\nset -gx FROM_FILES yes\n");
    boolean isBusybox = shell.equals("busybox");
    try (var server = new OpenSshServer(home, List.of(files.publicKey("key")),
        "ForceCommand exec env -u SHLVL -u FROM_FILES LC_ALL=" + NO_LOCALE + " SHELL="
            + (isBusybox ? "/bin/ash " : program + " ") + program + (isBusybox ? " sh" : "")
            + " -c \"$SSH_ORIGINAL_COMMAND\"")) {
      files.know(server.port(), server.publicHostKey("ed25519"));
      var exported = List.of("dash", "ksh", "busybox").contains(shell) ? "" : "yes";
      for (var connector : List.<Connector>of(new SshConnector(files.options()),
          new OpenSshConnector(files.program()))) {
        try (connector) {
          runsUntouched(connector.host(SshFiles.address(server.port())), home, exported);
        }
      }
    }
  }

  private static void runsUntouched(Host host, Path home, String exported) throws Exception {
    var command = in(home, Optional.empty());
    printsItsOwn("new\n" + exported, host.execute(command, OutputListener.NONE));
    printsItsOwn("new\n" + exported, new AsJobs(host).execute(command, OutputListener.NONE));
    printsItsOwn("new\n", host.execute(command.withText("cat moved"), OutputListener.NONE));
    var self = Optional.of(System.getProperty("user.name"));
    if (host.execute(Command.of("sudo -n -u " + self.get() + " -- true", LONG), OutputListener.NONE).succeeded()) {
      printsItsOwn("new\n", host.execute(in(home, self), OutputListener.NONE));
      printsItsOwn("new\n", new AsJobs(host).execute(in(home, self), OutputListener.NONE));
    }
  }

  private static Command in(Path home, Optional<String> user) {
    return new Command(TEXT, user, Optional.of(home.toString()), Map.of(), Optional.empty(), Optional.empty(), LONG,
        Optional.empty());
  }

  private static void printsItsOwn(String stdout, CommandResult result) {
    assertEquals(stdout, result.stdout());
    assertEquals("", result.stderr());
    assertEquals(0, result.code());
  }
}
