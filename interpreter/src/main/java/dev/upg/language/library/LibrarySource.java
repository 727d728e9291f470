package dev.upg.language.library;

import dev.upg.language.diagnostic.Diagnostic;
import dev.upg.language.diagnostic.Label;
import dev.upg.language.diagnostic.Note;
import dev.upg.language.source.Span;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Separates the library's source from the user's. Only {@code -v}, the log and machine-readable output show the library's. */
public final class LibrarySource {
  private LibrarySource() {}

  public static boolean contains(Span span) {
    return contains(span.file().name());
  }

  /** The same for a recorded {@code file:line:column}. */
  public static boolean contains(String place) {
    return place.startsWith(Library.PREFIX);
  }

  /** A recorded place, as messages name it. */
  public static String describe(String place) {
    return contains(place) ? "the library" : place;
  }

  /** The notes of a diagnostic, without those that quote a condition of the library. */
  public static List<Note> visibleNotes(Diagnostic diagnostic) {
    boolean isOfLibrary = diagnostic.origin().filter(label -> contains(label.span())).isPresent();
    return diagnostic.notes().stream().filter(note -> !isOfLibrary || !note.name().equals(Note.VALUE)).toList();
  }

  /** The diagnostic without its places in the library. If it arose there, that label becomes a note. */
  public static Diagnostic removeFrom(Diagnostic diagnostic) {
    var notes = new ArrayList<>(visibleNotes(diagnostic));
    diagnostic.origin().filter(label -> contains(label.span()) && !label.text().isEmpty())
        .ifPresent(label -> notes.addFirst(new Note("note", label.text())));
    Optional<Label> at = diagnostic.at().filter(label -> !contains(label.span()));
    var related = diagnostic.related().stream().filter(label -> !contains(label.span())).toList();
    return new Diagnostic(diagnostic.severity(), diagnostic.code(), diagnostic.title(), at, related, notes);
  }
}
