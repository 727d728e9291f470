package dev.upg.tests.resume;

import dev.upg.tests.resume.Event.Note;
import dev.upg.tests.resume.Event.Request;
import dev.upg.tests.resume.Event.Topic;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;
import java.util.function.IntFunction;
import java.util.stream.Collectors;

/** What the nodes and the operator of a trial saw, in order. Thread-safe. */
final class Log {
  private final List<Event> events = new ArrayList<>();

  synchronized void add(IntFunction<Event> atTime) {
    events.add(atTime.apply(events.size()));
  }

  void note(Topic topic, Object text) {
    add(time -> new Note(time, topic, text.toString()));
  }

  synchronized List<Request> requests() {
    return events.stream().filter(Request.class::isInstance).map(Request.class::cast).toList();
  }

  synchronized List<Note> notes(Topic topic) {
    return events.stream().filter(Note.class::isInstance).map(Note.class::cast).filter(note -> note.topic() == topic)
        .toList();
  }

  /** The time of the first note that contains the text. */
  OptionalInt first(Topic topic, Object text) {
    return notes(topic).stream().filter(note -> note.text().contains(text.toString())).mapToInt(Note::time).findFirst();
  }

  @Override
  public synchronized String toString() {
    return events.stream().map(Event::toString).collect(Collectors.joining("\n"));
  }
}
