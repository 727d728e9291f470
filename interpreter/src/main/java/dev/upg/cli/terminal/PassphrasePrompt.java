package dev.upg.cli.terminal;

import dev.upg.transport.host.SudoPasswords;
import dev.upg.transport.openssh.Questions;
import dev.upg.transport.ssh.PassphraseSource;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.regex.Pattern;

/** Asks the person at the terminal, once for all hosts that take the same key, whichever transport wants to know. */
public final class PassphrasePrompt implements PassphraseSource, Questions {
  /** What opens a key opens it for all hosts; a password or a code is one host's. */
  private static final Pattern OF_A_KEY = Pattern.compile("Enter (passphrase|PIN)\\b.* for .*");

  private final Optional<Supplier<char[]>> typed;
  private final Consumer<String> ask;
  private final Runnable answered;
  /** By question, what opens a key. */
  private final Map<String, char[]> answers = new HashMap<>();

  /**
   * @param typed gives the next line typed, or null at the end of input; empty where nobody is there to ask
   * @param ask shows the question
   * @param answered is told when the answer is there
   */
  public PassphrasePrompt(Optional<Supplier<char[]>> typed, Consumer<String> ask, Runnable answered) {
    this.typed = typed;
    this.ask = ask;
    this.answered = answered;
  }

  @Override
  public synchronized Optional<char[]> passphrase(Path keyFile, int attempt) {
    return answer(attempt == 1 ? "" : "Wrong passphrase. ", "Passphrase for " + keyFile + ": ", true);
  }

  @Override
  public boolean isSomebodyThere() {
    return typed.isPresent();
  }

  @Override
  public synchronized Optional<char[]> answer(String question, boolean again) {
    return answer(again ? "Incorrect, try again. " : "", question, OF_A_KEY.matcher(question).matches());
  }

  /** @param complaint about the last answer; empty at the first attempt */
  private Optional<char[]> answer(String complaint, String question, boolean opensKey) {
    if (typed.isEmpty()) {
      return Optional.empty();
    }
    if (opensKey && complaint.isEmpty() && answers.containsKey(question)) {
      return Optional.of(answers.get(question).clone());
    }
    var answer = password(complaint + question);
    if (opensKey) {
      answer.ifPresent(secret -> answers.put(question, secret.clone()));
    }
    return answer;
  }

  @Override
  public synchronized void tell(String text) {
    ask.accept(text.strip() + "\n");
    answered.run();
  }

  /**
   * Asks for the sudo password of the nodes that have none in the inventory, now or when one needs it. Returns false if
   * it is to be asked for now, and there is no terminal.
   */
  public boolean offer(SudoPasswords passwords, boolean asksNow) {
    if (!isSomebodyThere()) {
      return !asksNow;
    }
    if (asksNow) {
      nonEmpty("sudo password: ").ifPresent(passwords::useByDefault);
    } else {
      passwords.askWhenNeeded(node -> nonEmpty("sudo password for " + node + " and any other node that needs one: "));
    }
    return true;
  }

  private Optional<String> nonEmpty(String question) {
    return password(question).map(String::new).filter(password -> !password.isEmpty());
  }

  /** What is typed below the question; whoever asks remembers it. */
  public synchronized Optional<char[]> password(String question) {
    ask.accept(question);
    try {
      return Optional.ofNullable(typed.orElseThrow().get());
    } finally {
      answered.run();
    }
  }
}
