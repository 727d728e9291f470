package dev.upg.practice;

import dev.upg.transport.host.Command;
import dev.upg.transport.host.CommandResult;
import dev.upg.transport.host.HostFailure;
import dev.upg.transport.host.OutputListener;
import dev.upg.transport.host.ShellQuote;
import dev.upg.transport.shell.StartedCommand;
import java.io.BufferedReader;
import java.io.File;
import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import java.util.regex.Pattern;

/**
 * Runs short commands one after another, and starts a program with plain arguments without another shell. It is only for models without processes,
 * because a command that stayed in the background would write into the output of the next one. Thread-safe.
 */
final class ProbeShell {
  private static final Pattern PLAIN = Pattern.compile("(\\.?/[\\w./-]+)((?: [\\w./ -]*)?)");
  /** What differs between a subshell and a shell of its own, and what could bring in more code. */
  private static final Pattern OWN_PROCESS = Pattern
      .compile("\\$\\{?[0$-]|PPID|BASH|\\b(eval|source)\\b|(^|[\\s;&|(])\\.\\s");
  private static final int LONGEST_SOURCED = 16 * 1024;

  private final String host;
  private final Path home;
  private final String shell;
  private final StartedCommand channel;
  private final OutputStream requests;
  private final BufferedReader responses;
  private final Path errors;
  private final String end = "\n" + UUID.randomUUID();
  private final ReentrantLock busy = new ReentrantLock();
  /** By the text of a script. */
  private final Map<String, Boolean> sourceable = new HashMap<>();

  /** @param errors a scratch file, which saves a second reading thread */
  ProbeShell(String host, Path home, String shell, StartedCommand channel, OutputStream requests, Path errors) {
    this.host = host;
    this.home = home;
    this.shell = shell;
    this.channel = channel;
    this.requests = requests;
    this.responses = new BufferedReader(new InputStreamReader(channel.stdout(), StandardCharsets.UTF_8));
    this.errors = errors;
  }

  static boolean canRun(Command command) {
    return command.job().isEmpty() && command.stdin().isEmpty() && command.upload().isEmpty()
        && command.environment().isEmpty()
        && command.text().indexOf('\0') < 0 && command.directory()
            .map(directory -> new File(directory).isAbsolute() && new File(directory).isDirectory()).orElse(true);
  }

  boolean isClosed() {
    return channel.ended().isDone();
  }

  CommandResult run(Command command, OutputListener listener) throws HostFailure, InterruptedException {
    busy.lockInterruptibly();
    long start = System.nanoTime();
    var finished = new CompletableFuture<Void>();
    finished.orTimeout(command.timeout().toMillis(), TimeUnit.MILLISECONDS).exceptionally(timeout -> {
      channel.close();
      return null;
    });
    try {
      requests.write(
          ("cd " + command.directory().map(ShellQuote::word).orElse("") + " && " + text(command) + " </dev/null 2>"
              + ShellQuote.word(errors.toString()) + "; echo \"" + end + "$?\"\n").getBytes(StandardCharsets.UTF_8));
      requests.flush();
      var stdout = readOutput();
      var stderr = Files.size(errors) == 0 ? "" : new String(Files.readAllBytes(errors), StandardCharsets.UTF_8);
      int code = Integer.parseInt(responses.readLine());
      stdout.lines().forEach(line -> listener.line(OutputListener.Stream.STDOUT, line));
      stderr.lines().forEach(line -> listener.line(OutputListener.Stream.STDERR, line));
      return new CommandResult(code, stdout, stderr, false, Duration.ofNanos(System.nanoTime() - start));
    } catch (IOException | NumberFormatException e) {
      channel.close();
      throw finished.isDone()
          ? new HostFailure.TimedOut(host, command.timeout(), true)
          : new HostFailure.ConnectionLost(host, "The connection to `" + host + "` was lost: " + e.getMessage(), e);
    } finally {
      finished.complete(null);
      busy.unlock();
    }
  }

  private String text(Command command) {
    var plain = PLAIN.matcher(command.text());
    if (!plain.matches()) {
      return shell + " -o pipefail -c " + ShellQuote.word(command.text());
    }
    return canSource(command.directory().map(Path::of).orElse(home).resolve(plain.group(1)))
        ? "(set -- " + plain.group(2) + "; . " + plain.group(1) + ")"
        : command.text();
  }

  /** Starting a shell costs more than a model's script does, so a subshell runs it unless the script could tell the difference. */
  private boolean canSource(Path script) {
    // An interrupt would close a channel, so this uses a stream.
    try (var in = new FileInputStream(script.toFile())) {
      var text = new String(in.readNBytes(LONGEST_SOURCED), StandardCharsets.ISO_8859_1);
      return Files.isExecutable(script) && sourceable.computeIfAbsent(text,
          any -> text.startsWith("#!/bin/sh\n") && text.length() < LONGEST_SOURCED
              && !OWN_PROCESS.matcher(text).find());
    } catch (IOException e) {
      // The shell has the better message.
      return false;
    }
  }

  private String readOutput() throws IOException {
    var text = new StringBuilder();
    while (text.indexOf(end, text.length() - end.length()) < 0) {
      int next = responses.read();
      if (next < 0 || text.length() > CommandResult.KEPT_CHARACTERS) {
        throw new IOException(next < 0 ? "its shell exited" : "too much output");
      }
      text.append((char) next);
    }
    return text.substring(0, text.length() - end.length());
  }
}
