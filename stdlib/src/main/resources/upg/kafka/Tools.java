// For Java 11 and later. Every tool ends through Kafka's `Exit`, some twice; the first call has its status. apache/kafka#22093 has moved that class.
import java.io.*;
import java.nio.file.*;
import java.util.*;
import java.util.concurrent.*;

@SuppressWarnings("DefaultPackage") // It runs as a single source file.
class Tools {
  static final ByteArrayOutputStream OUT = new ByteArrayOutputStream(), ERR = new ByteArrayOutputStream();
  static volatile CompletableFuture<Answer> ending;

  static class Answer { long started, ended = System.nanoTime(); int code; byte[] out = OUT.toByteArray(), err = ERR.toByteArray(); }

  static void end(int code) { Answer answer = new Answer(); answer.code = code; ending.complete(answer); }

  static void catchExits() throws Exception {
    Class<?> exit;
    try {
      exit = Class.forName("org.apache.kafka.common.utils.internals.Exit");
    } catch (ClassNotFoundException older) {
      exit = Class.forName("org.apache.kafka.common.utils.Exit");
    }
    Class<?> procedure = Class.forName(exit.getName() + "$Procedure");
    exit.getMethod("setExitProcedure", procedure).invoke(null, java.lang.reflect.Proxy.newProxyInstance(
      procedure.getClassLoader(), new Class<?>[] {procedure}, (proxy, method, values) -> { end((int) values[0]); throw new Error("exit"); }));
  }

  static Answer run(List<String> words) throws Exception {
    OUT.reset(); ERR.reset(); ending = new CompletableFuture<>();
    long started = System.nanoTime();
    Thread tool = new Thread(() -> {
      try {
        Class.forName(words.get(0)).getMethod("main", String[].class).invoke(null, (Object) words.stream().skip(1).toArray(String[]::new));
        end(0);
      } catch (Throwable failure) {
        (failure.getCause() == null ? failure : failure.getCause()).printStackTrace();
        end(1);
      }
    });
    tool.start();
    tool.join(TimeUnit.MINUTES.toMillis(10));
    Answer answer = ending.get(0, TimeUnit.SECONDS);
    answer.started = started;
    return answer;
  }

  static void serve(Path dir) throws Exception {
    Map<String, Answer> answers = new HashMap<>();
    for (long last = System.nanoTime(); System.nanoTime() - last < TimeUnit.MINUTES.toNanos(1); Thread.sleep(20)) {
      File[] requests = dir.toFile().listFiles((any, name) -> name.endsWith(".request"));
      long asked = System.nanoTime();
      answers.values().removeIf(old -> old.code != 0 || asked - old.ended > TimeUnit.SECONDS.toNanos(10));
      for (File request : requests) {
        List<String> lines = Files.readAllLines(request.toPath()), words = lines.subList(1, lines.size());
        // Each caller has its own copy of the broker's login.
        String question = String.join("\n", words).replaceFirst("/proc/[0-9]+/fd/9", "");
        Answer answer = answers.get(question);
        if (answer == null || (answer.started < asked && asked - answer.ended >= Long.parseLong(lines.get(0)) * 1_000_000)) {
          answer = run(words);
          answers.put(question, answer);
        }
        String stem = request.getPath().replaceFirst("request$", "");
        Files.write(Paths.get(stem + "out"), answer.out);
        Files.write(Paths.get(stem + "err"), answer.err);
        Files.move(Files.writeString(request.toPath(), answer.code + "\n"), Paths.get(stem + "code"));
        last = System.nanoTime();
      }
    }
  }

  public static void main(String[] arguments) throws Exception {
    Path dir = Paths.get(arguments[0]);
    System.setOut(new PrintStream(OUT, true));
    System.setErr(new PrintStream(ERR, true));
    catchExits();
    try {
      Files.createFile(dir.resolve("ready"));
      serve(dir);
    } catch (Throwable failure) {
      // The callers fall back on the tools' own scripts.
    }
    try {
      for (File file : dir.toFile().listFiles()) file.delete();
      dir.toFile().delete();
    } finally {
      Runtime.getRuntime().halt(0);
    }
  }
}
