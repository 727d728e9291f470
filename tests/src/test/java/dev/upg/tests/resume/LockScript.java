package dev.upg.tests.resume;

import java.time.Instant;
import java.util.List;
import java.util.Map;

/** Does what {@code node/lock.sh} does, on the files of a scripted node. */
public final class LockScript {
  private LockScript() {}

  /** Takes the script's arguments, and returns its output. */
  public static String run(List<String> arguments, Map<String, String> files, Instant now) {
    var action = arguments.get(0);
    var lock = arguments.get(1);
    var record = arguments.get(2);
    var time = now.getEpochSecond() + "\n";
    if (action.equals("last")) {
      return files.containsKey(record) ? "last\nnow=" + time + files.get(record) : "";
    }
    boolean isOurs = belongs(files.get(lock), arguments.get(3));
    if (action.equals("release")) {
      if (isOurs) {
        keep(files, record, files.remove(lock));
      }
      return "";
    }
    if (files.containsKey(lock) && !isOurs && !(action.equals("take") && belongs(files.get(lock), arguments.get(4)))) {
      return "held\nnow=" + time + files.get(lock);
    }
    files.put(lock, arguments.get(5) + "renewed=" + time);
    keep(files, record, files.get(lock));
    return "ours\n";
  }

  private static boolean belongs(String file, String run) {
    return file != null && ("\n" + file).contains("\nrun=" + run + "\n");
  }

  private static void keep(Map<String, String> files, String record, String text) {
    if (!record.isEmpty()) {
      files.put(record, text);
    }
  }
}
