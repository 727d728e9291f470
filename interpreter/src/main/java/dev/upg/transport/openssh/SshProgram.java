package dev.upg.transport.openssh;

import dev.upg.transport.host.HostAddress;
import dev.upg.transport.host.HostFailure;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.regex.Pattern;

/** The system's {@code ssh}: which it is, and what its configuration says of a host. */
final class SshProgram {
  private static final Pattern VERSION = Pattern.compile("OpenSSH_(\\d+)\\.(\\d+)");
  /** The first one whose master speaks SSH's connection protocol with its clients, by its release notes. */
  private static final int OLDEST = 704;
  /** Since 7.6: {@code StrictHostKeyChecking=accept-new}. */
  private static final int ACCEPTS_NEW = 706;
  /** Since 8.5: {@code LogVerbose}. */
  private static final int LOG_VERBOSE = 805;
  /** A configuration may run programs ({@code Match exec}). */
  private static final int ANSWER_SECONDS = 30;

  private final OpenSshOptions options;
  private final Executor threads;
  private final Map<String, Integer> versions = new ConcurrentHashMap<>();

  SshProgram(OpenSshOptions options, Executor threads) {
    this.options = options;
    this.threads = threads;
  }

  /** @throws HostFailure.CannotRun when there is no OpenSSH, it is too old, or its configuration is wrong */
  Destination destination(HostAddress address) throws HostFailure, InterruptedException {
    if (address.host().startsWith("-") || address.host().isEmpty()) {
      throw new HostFailure.CannotConnect(address.host(), "Invalid host name `" + address.host() + "`",
          "Set `ansible_host` in the inventory to its name or address.");
    }
    find(address.host(), name(address));
    // With BatchMode, Debian's ssh reports a ServerAliveInterval of five minutes that nobody set.
    var words = new ArrayList<String>(List.of(name(address), "-G", "-T", "-o", "BatchMode=no"));
    words.addAll(naming(address));
    var answer = run(address.host(), words);
    if (answer.code != 0) {
      throw new HostFailure.CannotConnect(address.host(),
          "ssh rejected its configuration: " + answer.text.strip().replaceAll("\\s*\\R\\s*", "; "),
          "Fix the SSH configuration, and test it with `" + address.byHand(options.configFile(), address.port())
              + "`.");
    }
    return Destination.of(address, options.configFile(), answer.text);
  }

  /** What tells {@code ssh} which host is meant; nothing of it can be taken for an option. */
  List<String> naming(HostAddress address) {
    var words = new ArrayList<String>();
    if (address.arguments().configFile().isEmpty()) {
      options.configFile().ifPresent(file -> words.addAll(List.of("-F", file.toString())));
    }
    address.port().ifPresent(port -> words.addAll(List.of("-p", port.toString())));
    address.user().ifPresent(user -> words.addAll(List.of("-l", user)));
    address.identityFile().ifPresent(file -> words.addAll(List.of("-i", escaped(file.toString()))));
    words.addAll(address.arguments().words());
    words.addAll(List.of("--", address.host()));
    return words;
  }

  /** Where {@code accept-new} isn't known, an unknown key is refused. */
  String strictHostKeys(HostAddress address, Destination destination) {
    return versions.get(name(address)) >= ACCEPTS_NEW ? destination.strictHostKeys() : "yes";
  }

  /** The options with which {@code ssh} logs the host's key, and no other debug message. */
  List<String> loggingHostKey(HostAddress address) {
    return versions.get(name(address)) >= LOG_VERBOSE
        ? List.of("-o", "LogVerbose=sshconnect.c:verify_host_key():*")
        : List.of();
  }

  /** For values in which {@code ssh} replaces {@code %h} and the like. */
  static String escaped(String text) {
    return text.replace("%", "%%");
  }

  String name(HostAddress address) {
    return address.arguments().program().orElse(options.program());
  }

  private synchronized void find(String host, String program) throws HostFailure, InterruptedException {
    if (versions.containsKey(program)) {
      return;
    }
    var said = run(host, List.of(program, "-V")).text.strip();
    var numbers = VERSION.matcher(said);
    if (!numbers.find()) {
      throw new HostFailure.CannotConnect(host,
          "`" + program + "` on this machine isn't OpenSSH; it reports: " + said, remedy(program));
    }
    int version = Integer.parseInt(numbers.group(1)) * 100 + Integer.parseInt(numbers.group(2));
    if (version < OLDEST) {
      throw new HostFailure.CannotConnect(host, "`" + program + "` on this machine is too old: " + said,
          remedy(program));
    }
    versions.put(program, version);
  }

  private String remedy(String program) {
    return program.equals(options.program())
        ? "Install the OpenSSH client, 7.4 or newer (Debian, Ubuntu: openssh-client; RHEL: openssh-clients)."
        : "Set `ansible_ssh_executable` to OpenSSH 7.4 or newer, or to a script that passes its arguments to it.";
  }

  private record Answer(int code, String text) {}

  private Answer run(String host, List<String> words) throws HostFailure, InterruptedException {
    Process process;
    try {
      process = new ProcessBuilder(words).redirectErrorStream(true).start();
      process.getOutputStream().close();
    } catch (IOException e) {
      throw new HostFailure.CannotConnect(host, "Can't run `" + words.getFirst() + "` on this machine: "
          + e.getMessage(), remedy(words.getFirst()));
    }
    try {
      var output = new FutureTask<>(process.getInputStream()::readAllBytes);
      threads.execute(output);
      var text = new String(output.get(ANSWER_SECONDS, TimeUnit.SECONDS), StandardCharsets.UTF_8);
      return new Answer(process.waitFor(), text);
    } catch (ExecutionException | TimeoutException e) {
      throw new HostFailure.CannotConnect(host, "`" + String.join(" ", words) + "` timed out",
          "Run it by hand: a `Match exec` command in the SSH configuration may be hanging.");
    } finally {
      process.destroyForcibly();
    }
  }
}
