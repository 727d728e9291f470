package dev.upg.language.diagnostic;

import dev.upg.language.source.Span;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Anything upg has to tell about a text or a run: one form for syntax, checks, inventories and failures.
 *
 * <p>Words (STYLE of this project): the title is one sentence, the thing in backticks, no full stop; the label says what
 * is there and what was wanted; {@code help} is an action the reader can take now. The source line is part of the
 * message and isn't repeated.
 *
 * @param at where it is; empty only when there is no text to point at (a host that can't be reached before the run)
 */
public record Diagnostic(Severity severity, Code code, String title, Optional<Label> at, List<Label> related,
    List<Note> notes) {
  public Diagnostic {
    related = List.copyOf(related);
    notes = List.copyOf(notes);
  }

  public static Diagnostic error(Code code, String title, Span at, String label) {
    return new Diagnostic(Severity.ERROR, code, title, Optional.of(new Label(at, label)), List.of(), List.of());
  }

  public static Diagnostic error(Code code, String title) {
    return new Diagnostic(Severity.ERROR, code, title, Optional.empty(), List.of(), List.of());
  }

  public static Diagnostic warning(Code code, String title, Span at, String label) {
    return new Diagnostic(Severity.WARNING, code, title, Optional.of(new Label(at, label)), List.of(), List.of());
  }

  public static Diagnostic failed(Code code, String title, Span at, String label) {
    return new Diagnostic(Severity.FAILED, code, title, Optional.of(new Label(at, label)), List.of(), List.of());
  }

  /** Where it arose, inside any calls. */
  public Optional<Label> origin() {
    return Stream.concat(at.stream(), related.stream())
        .filter(label -> !label.text().equals(Label.IN_THIS_CALL) && !label.text().equals(Label.CALLED_FROM_HERE))
        .findFirst().or(() -> at);
  }

  /** For those whom it doesn't keep from anything. */
  public Diagnostic asWarning() {
    return new Diagnostic(Severity.WARNING, code, title, at, related, notes);
  }

  public Diagnostic related(Span span, String text) {
    return new Diagnostic(severity, code, title, at, plus(related, List.of(new Label(span, text))), notes);
  }

  public Diagnostic with(Note note) {
    return withNotes(List.of(note));
  }

  /** Adds notes after those that it has. */
  public Diagnostic withNotes(List<Note> more) {
    return new Diagnostic(severity, code, title, at, related, plus(notes, more));
  }

  /** Adds something that the reader can do now. */
  public Diagnostic help(String text) {
    return with(new Note("help", text));
  }

  public Diagnostic note(String text) {
    return with(new Note("note", text));
  }

  private static <T> List<T> plus(List<T> list, List<T> more) {
    return Stream.concat(list.stream(), more.stream()).toList();
  }
}
