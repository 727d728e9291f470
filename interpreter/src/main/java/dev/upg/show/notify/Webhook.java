package dev.upg.show.notify;

import java.io.IOException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/** Sends notices in their order, on a thread of its own: nobody waits for it but the end, and that not for long. */
final class Webhook {
  private static final int MOST_WAITING = 200;

  private final Target target;
  private final Duration patience;
  private final HttpClient client;
  private final ExecutorService sender = new ThreadPoolExecutor(1, 1, 0, TimeUnit.SECONDS, new LinkedBlockingQueue<>(
      MOST_WAITING), Thread.ofPlatform().name("notices").daemon().factory());
  private final AtomicInteger sent = new AtomicInteger();
  private final AtomicInteger arrived = new AtomicInteger();
  private final Queue<String> failures = new ConcurrentLinkedQueue<>();

  /** @param patience with one notice, and with what is on its way at the end */
  Webhook(Target target, Duration patience) {
    this.target = target;
    this.patience = patience;
    this.client = HttpClient.newBuilder().connectTimeout(patience).followRedirects(HttpClient.Redirect.NEVER).build();
  }

  void send(Notice notice) {
    sent.incrementAndGet();
    try {
      sender.execute(() -> post(notice).ifPresentOrElse(failures::add, arrived::incrementAndGet));
    } catch (RejectedExecutionException e) {
      failures.add("the queue was full");
    }
  }

  /** Why it didn't arrive; empty when it did. */
  private Optional<String> post(Notice notice) {
    var request = HttpRequest.newBuilder(target.address()).timeout(patience).header("Content-Type",
        "application/json; charset=utf-8")
        .POST(BodyPublishers.ofString(target.form().body(notice), StandardCharsets.UTF_8));
    target.authorization().ifPresent(login -> request.header("Authorization", login));
    try {
      var answer = client.send(request.build(), BodyHandlers.ofString(StandardCharsets.UTF_8));
      return answer.statusCode() / 100 == 2
          ? target.form().refusal(answer.body())
          : Optional.of("HTTP status " + answer.statusCode());
    } catch (IOException e) {
      return Optional.of(Optional.ofNullable(e.getMessage()).orElse(e.getClass().getSimpleName()));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return Optional.of("timed out");
    }
  }

  /** Waits for what is on its way, and gives up on the rest. Returns a complaint unless every notice arrived. */
  Optional<String> finish() {
    sender.shutdown();
    try {
      sender.awaitTermination(patience.toMillis(), TimeUnit.MILLISECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    int lost = sent.get() - arrived.get();
    var why = Objects.requireNonNullElse(failures.peek(), "timed out");
    sender.shutdownNow();
    client.shutdownNow();
    var what = lost == 1 ? "A notification" : lost + " notifications";
    return lost == 0 ? Optional.empty() : Optional.of(what + " to " + target.host() + " couldn't be sent: " + why);
  }
}
