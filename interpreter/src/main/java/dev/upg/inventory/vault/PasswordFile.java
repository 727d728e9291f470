package dev.upg.inventory.vault;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.apache.commons.lang3.StringUtils;

/** A file with the password of vaults, or a program that prints it; read or run when it is first needed. */
final class PasswordFile {
  /** Such a program, whatever its ending, is told which password is wanted (Ansible, "Storing passwords in third-party tools"). */
  private static final String CLIENT = ".*-client(\\.[^./]*)?";

  /** A device may never end. */
  private static final int MAX_BYTES = 1 << 20;

  private final String id;
  private final Path file;
  private final Once<byte[]> password;

  PasswordFile(String id, Path file) {
    this.id = id;
    this.file = file;
    this.password = new Once<>(() -> Files.isExecutable(file) && !Files.isDirectory(file) ? printed() : written());
  }

  String id() {
    return id;
  }

  /** As messages call it. */
  @Override
  public String toString() {
    return file.toString();
  }

  byte[] password() throws VaultFailure {
    return password.get();
  }

  private byte[] written() throws VaultFailure {
    try (var in = Files.newInputStream(file)) {
      return stripped(in.readNBytes(MAX_BYTES), " \t\n\r\f\u000b");
    } catch (IOException e) {
      throw new VaultFailure("the password file `" + file + "` "
          + (Files.exists(file) ? "can't be read" : "doesn't exist"));
    }
  }

  /** It may ask at the terminal, on stderr, as it may under Ansible. */
  private byte[] printed() throws VaultFailure {
    var command = new ArrayList<>(List.of(file.toAbsolutePath().toString()));
    if (file.getFileName().toString().matches(CLIENT)) {
      command.addAll(List.of("--vault-id", id));
    }
    try {
      var process = new ProcessBuilder(command).redirectInput(ProcessBuilder.Redirect.INHERIT)
          .redirectError(ProcessBuilder.Redirect.INHERIT).start();
      var output = process.getInputStream().readAllBytes();
      int status = process.waitFor();
      if (status != 0) {
        throw new VaultFailure("the password script `" + file + "` exited with status " + status);
      }
      return stripped(output, "\r\n");
    } catch (IOException e) {
      throw new VaultFailure(
          "`" + file + "` is executable but can't be run; if it is a plain password file, run `chmod a-x " + file
              + "`");
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new VaultFailure("the password script `" + file + "` was interrupted");
    }
  }

  private byte[] stripped(byte[] bytes, String characters) throws VaultFailure {
    // One character for each byte, and back.
    var text = StringUtils.strip(new String(bytes, StandardCharsets.ISO_8859_1), characters);
    if (text.isEmpty()) {
      throw new VaultFailure("the password from `" + file + "` is empty");
    }
    return text.getBytes(StandardCharsets.ISO_8859_1);
  }
}
