package dev.upg.cli.terminal;

import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.function.Consumer;

/**
 * A question on the terminal and the line that is typed below it.
 *
 * @param show shows the question
 * @param answered is told when the answer is there
 */
public record TypedLine(Person person, Consumer<String> show, Runnable answered) {
  /** @return empty at the end of input */
  public Optional<String> ask(String question) throws InterruptedException {
    person.forgetTyped();
    show.accept(question);
    try {
      return await();
    } finally {
      answered.run();
    }
  }

  /** Reading from a terminal can't be interrupted, waiting for another thread can. */
  private Optional<String> await() throws InterruptedException {
    var answer = new FutureTask<>(() -> Optional.ofNullable(person.line()));
    Thread.ofPlatform().daemon().name("answer").start(answer);
    try {
      return answer.get();
    } catch (ExecutionException e) {
      throw new IllegalStateException("the answer can't be read", e.getCause());
    }
  }
}
