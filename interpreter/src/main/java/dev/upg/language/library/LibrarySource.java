package dev.upg.language.library;

import dev.upg.language.diagnostic.Diagnostic;
import dev.upg.language.diagnostic.Label;
import dev.upg.language.diagnostic.Note;
import dev.upg.language.source.Span;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Separates the library's source from the user's. Only {@code -v}, the log and machine-readable output show the library's. */
public final class LibrarySource {
  private static final String CHANGED = "changed";

  private LibrarySource() {}

  public static boolean contains(Span span) {
    return contains(span.file().name());
  }

  /** The same for a recorded {@code file:line:column}. */
  public static boolean contains(String place) {
    return place.startsWith(Library.PREFIX);
  }

  /** Whether this is the name of a playbook that comes with upg, such as {@code etcd/upgrade}. */
  public static boolean isReadyMade(String name) {
    return name.matches("[\\w-]+/[\\w-]+");
  }

  /** Names changed commands of the library. On the screen, it replaces the notes that quote them. */
  public static Note changedCommands(String titles) {
    return new Note(CHANGED, titles);
  }

  /** The notes without those that {@link #changedCommands} replaces. */
  public static List<Note> withoutScripts(List<Note> notes) {
    if (notes.stream().noneMatch(note -> note.name().equals(CHANGED))) {
      return notes;
    }
    return notes.stream().filter(note -> !Set.of("completed", "now").contains(note.name())).toList();
  }

  /** The notes of a diagnostic, without those that quote a condition or a script of the library. */
  public static List<Note> visibleNotes(Diagnostic diagnostic) {
    boolean isOfLibrary = diagnostic.origin().filter(label -> contains(label.span())).isPresent();
    return withoutScripts(diagnostic.notes()).stream()
        .filter(note -> !isOfLibrary || !note.name().equals(Note.VALUE)).toList();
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
