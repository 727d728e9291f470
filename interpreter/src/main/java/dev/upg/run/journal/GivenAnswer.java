package dev.upg.run.journal;

import java.time.Instant;
import java.util.Optional;

/**
 * An answer to a question of the playbook.
 *
 * @param by who gave it, as {@code user@host}
 * @param beforehand whether {@code --yes} or {@code --approve} gave it, and nobody was asked
 */
public record GivenAnswer(Instant at, boolean yes, String by, boolean beforehand, String question) {
  private static final int WORDS = 4;

  public Entry.Moment moment() {
    return new Entry.Moment(at, Entry.Moment.Kind.ANSWERED, String.join(" ", yes ? "yes" : "no", by.replace(' ', '_'),
        beforehand ? "beforehand" : "asked", question));
  }

  /** @return empty for any other moment */
  public static Optional<GivenAnswer> of(Entry.Moment moment) {
    var words = moment.text().split(" ", WORDS);
    return moment.what() == Entry.Moment.Kind.ANSWERED && words.length == WORDS
        ? Optional.of(new GivenAnswer(moment.at(), words[0].equals("yes"), words[1], words[2].equals("beforehand"),
            words[3]))
        : Optional.empty();
  }

  /** As people read it. */
  public String text() {
    return question.strip().replaceAll("\\s+", " ") + " " + (yes ? "yes" : "no") + ", " + by + (beforehand
        ? " (in advance)"
        : "");
  }
}
