package dev.upg.tests.adversary;

import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The input of one trial. Its text is the value of {@code -Dadversary.story}. */
record Story(Database database, Job job, List<Event> events) {
  Story(Database database, Job job) {
    this(database, job, List.of());
  }

  Story and(Event event) {
    return new Story(database, job, Stream.concat(events.stream(), Stream.of(event)).toList());
  }

  static Story parse(String text) {
    var parts = List.of(text.split(",", -1));
    return new Story(Database.valueOf(parts.get(0)), Job.valueOf(parts.get(1)),
        parts.stream().skip(2).map(Event::parse).toList());
  }

  @Override
  public String toString() {
    return database + "," + job + events.stream().map(event -> "," + event).collect(Collectors.joining());
  }
}
