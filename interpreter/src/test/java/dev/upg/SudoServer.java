package dev.upg;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;

/**
 * A real sshd and a real sudo in a mount namespace, with the user {@code oper}. sudo asks for a password, and PAM records each attempt.
 * The user may become {@code daemon} without one, and {@code bin} not at all.
 */
public final class SudoServer implements AutoCloseable {
  private static final String USER_ID = "5091";

  private final Path folder;
  private final Sshd sshd;

  /** @param shell what {@code sh} is */
  public SudoServer(Path directory, String password, String shell) throws IOException, InterruptedException {
    Sshd.assumeInstalled();
    assumeTrue(Files.isExecutable(Path.of("/usr/bin/sudo")) && Files.isExecutable(Path.of("/usr/bin", shell))
        && System.getProperty("user.name").equals("root") && succeeds("unshare", "--mount", "true"),
        "a password for sudo needs root, sudo, " + shell + " and mount namespaces");
    Files.setPosixFilePermissions(directory, PosixFilePermissions.fromString("rwxr-xr-x"));
    folder = Files.createDirectory(directory.resolve("server"));
    setPassword(password);
    setRules("oper ALL=(root,nobody) ALL\noper ALL=(daemon) NOPASSWD: ALL\nDefaults lecture=always");
    write("attempts", "");
    write("passwd",
        Files.readString(Path.of("/etc/passwd")) + "oper:x:%1$s:%1$s::%2$s:/bin/bash\n".formatted(USER_ID, home()));
    write("shadow", "root:*:19000::::::\noper:*:19000::::::\n");
    write("check", """
        given=$(tr -d '\\0')
        printf '%s\\n' "$given" >>attempts
        [ "$given" = "$(cat password)" ]
        """);
    write("pam", """
        auth sufficient pam_exec.so quiet seteuid expose_authtok /usr/bin/env -C %s /bin/sh check
        auth required pam_deny.so
        account required pam_permit.so
        session required pam_permit.so
        """.formatted(folder));
    write("enter", """
        set -e
        cd %s
        for file in passwd shadow sudoers; do mount --bind $file /etc/$file; done
        mount --bind pam /etc/pam.d/sudo
        mount --bind /usr/bin/%s /bin/sh
        mount -t tmpfs tmpfs /run
        mount -t tmpfs tmpfs /var/tmp
        [ ! -d /var/lib/sudo ] || mount -t tmpfs tmpfs /var/lib/sudo
        mkdir /run/sshd
        exec "$@"
        """.formatted(folder, shell));
    if (!succeeds("sh", "-ec", "cd \"$0\"; mkdir home; chown " + USER_ID + " home; chmod 440 sudoers;"
        + "for key in key host; do ssh-keygen -q -t ed25519 -N '' -f $key; done", folder.toString())) {
      throw new IOException("Can't set up " + folder);
    }
    sshd = new Sshd(folder, "HostKey %1$s/host\nAuthorizedKeysFile %1$s/key.pub".formatted(folder), "unshare",
        "--mount", "sh", folder.resolve("enter").toString());
    write("known_hosts", "[127.0.0.1]:" + sshd.port() + " " + Files.readString(folder.resolve("host.pub")));
    write("config", """
        Host *
          HostName 127.0.0.1
          Port %1$d
          User oper
          IdentityFile %2$s/key
          IdentitiesOnly yes
          IdentityAgent none
          UserKnownHostsFile %2$s/known_hosts
        """.formatted(sshd.port(), folder));
  }

  /** It leads every host name to this server. */
  public Path sshConfig() {
    return folder.resolve("config");
  }

  public Path home() {
    return folder.resolve("home");
  }

  public void setPassword(String password) throws IOException {
    write("password", password);
  }

  public void setRules(String sudoers) throws IOException {
    write("sudoers", sudoers + "\n");
  }

  /** All that sudo has taken for a password. */
  public List<String> attempts() throws IOException {
    return Files.readAllLines(folder.resolve("attempts"));
  }

  @Override
  public void close() {
    sshd.close();
  }

  private void write(String name, String text) throws IOException {
    Files.writeString(folder.resolve(name), text);
  }

  private static boolean succeeds(String... command) throws IOException, InterruptedException {
    return new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(ProcessBuilder.Redirect.DISCARD).start()
        .waitFor() == 0;
  }
}
