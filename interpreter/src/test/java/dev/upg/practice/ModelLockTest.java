package dev.upg.practice;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.upg.transport.host.Command;
import dev.upg.transport.host.NodeScript;
import dev.upg.transport.host.OutputListener;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class ModelLockTest {
  @Test
  void agreesWithTheScript(@TempDir Path real, @TempDir Path model) throws Exception {
    var random = new Random(1);
    var lock = new ModelLock(model);
    try (var host = new DirectHost(new SshHost("kv-1", real, "127.0.0.1", 0), Map.of())) {
      for (int step = 0; step < 100; step++) {
        var run = any(random, "a", "b");
        var arguments = List.of(any(random, "hold", "take", "release", "last"), "machine",
            any(random, "", "machine.last"), run,
            any(random, "", "a", "b"), "run=" + run + "\ndoing=it's \\ step " + step + "\n");
        var command = Command.of(NodeScript.LOCK.with(arguments), Duration.ofMinutes(1));
        assertTrue(ModelLock.canRun(command));
        var expected = host.connection().runner().execute(command, OutputListener.NONE);
        var found = lock.run(command);
        assertEquals(timeless(expected.code() + expected.stdout() + files(real)),
            timeless(found.code() + found.stdout() + files(model)), arguments::toString);
      }
    }
  }

  private static String any(Random random, String... words) {
    return words[random.nextInt(words.length)];
  }

  private static Map<String, String> files(Path home) throws Exception {
    var files = new TreeMap<String, String>();
    for (var file : home.resolve("upg-lock").toFile().listFiles()) {
      files.put(file.getName(), Files.readString(file.toPath()));
    }
    return files;
  }

  private static String timeless(String text) {
    return text.replaceAll("=\\d{10}\n", "=TIME\n");
  }
}
