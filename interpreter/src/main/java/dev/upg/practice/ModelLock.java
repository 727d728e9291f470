package dev.upg.practice;

import dev.upg.transport.host.Command;
import dev.upg.transport.host.CommandResult;
import dev.upg.transport.host.NodeScript;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Answers lock requests on the host of a model, with the files and output of {@code lock.sh}. Only this process uses such a host, so nothing has
 * to be atomic. The script would start a third of a rehearsal's programs. Thread-safe.
 */
final class ModelLock {
  private static final String ARGUMENTS = "set -- ";
  /** A word as {@code ShellQuote} writes it. */
  private static final Pattern WORD = Pattern.compile("(?:'[^']*+'|\\\\'|[^ '\\\\]++)++");

  private final Path directory;

  ModelLock(Path home) {
    this.directory = home.resolve("upg-lock");
  }

  static boolean canRun(Command command) {
    return command.text().startsWith(ARGUMENTS) && command.text().endsWith(";" + NodeScript.LOCK.text())
        && command.environment().isEmpty();
  }

  synchronized CommandResult run(Command command) {
    var words = command.text().substring(ARGUMENTS.length(),
        command.text().length() - NodeScript.LOCK.text().length() - 1);
    var arguments = WORD.matcher(words).results().map(word -> unquoted(word.group())).toList();
    try {
      return new CommandResult(0, answer(arguments), "", false, Duration.ZERO);
    } catch (IOException e) {
      return new CommandResult(1, "", e.toString(), false, Duration.ZERO);
    }
  }

  private static String unquoted(String word) {
    return word.startsWith("'") ? word.substring(1, word.length() - 1).replace("'\\''", "'") : word;
  }

  /** @param arguments see {@code lock.sh} */
  private String answer(List<String> arguments) throws IOException {
    var action = arguments.get(0);
    var lock = Files.createDirectories(directory).resolve(arguments.get(1));
    var record = arguments.get(2);
    long now = Instant.now().getEpochSecond();
    if (action.equals("last")) {
      return Files.isRegularFile(directory.resolve(record))
          ? "last\nnow=" + now + "\n" + Files.readString(directory.resolve(record))
          : "";
    }
    boolean exists = Files.exists(lock);
    var found = exists ? Files.readString(lock) : "";
    var owner = found.lines().filter(line -> line.matches("run=.+")).reduce("run=", (first, last) -> last)
        .substring("run=".length());
    boolean isOurs = owner.equals(arguments.get(3));
    if (action.equals("release")) {
      if (isOurs) {
        save(record, found.lines().filter(line -> !line.startsWith("renewed=")).map(line -> line + "\n")
            .collect(Collectors.joining()), now);
        Files.delete(lock);
      }
      return "";
    }
    if (exists && !isOurs && !(action.equals("take") && owner.equals(arguments.get(4)))) {
      return "held\nnow=" + now + "\n" + found;
    }
    save(arguments.get(1), arguments.get(5), now);
    save(record, arguments.get(5), now);
    return "ours\n";
  }

  private void save(String name, String content, long now) throws IOException {
    if (!name.isEmpty()) {
      Files.writeString(directory.resolve(name), content + "renewed=" + now + "\n");
    }
  }
}
