package dev.upg.show.view;

import dev.upg.run.event.RunEvent;
import dev.upg.transport.host.OutputListener.Stream;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.function.Consumer;
import java.util.function.ObjLongConsumer;

/**
 * Passes on the output of commands, except that of a probe which prints the same as the last time. It holds back a probe's lines while they
 * match, and passes them on as soon as one differs. Not thread-safe.
 */
public final class RepeatedOutput {
  /** In characters. A shorter output is easier to read than a reference to it. */
  private static final int SHORTEST = 256;
  /** In characters, for all outputs together. */
  private static final long CAPACITY = 8L * 1024 * 1024;

  private record Request(String node, String text, Optional<String> input) {}

  private record Line(Stream stream, String text) {}

  private record Stored(long id, List<Line> lines, long size) {}

  private static final class Running {
    final Request request;
    final List<Line> lines = new ArrayList<>();
    final List<RunEvent.CommandOutput> held = new ArrayList<>();
    /** The last output, until this one differs from it. */
    Optional<Stored> like;
    long size;

    Running(Request request, Optional<Stored> like) {
      this.request = request;
      this.like = like;
    }
  }

  private final Consumer<RunEvent.CommandOutput> printed;
  private final ObjLongConsumer<RunEvent.CommandEnded> repeated;
  private final Map<Long, Running> running = new HashMap<>();
  /** The least recently used first. */
  private final SequencedMap<Request, Stored> stored = new LinkedHashMap<>(16, 0.75f, true);
  private long used;

  /** @param repeated gets the end of a probe whose output was left out, and the ID of the one that has it */
  public RepeatedOutput(Consumer<RunEvent.CommandOutput> printed, ObjLongConsumer<RunEvent.CommandEnded> repeated) {
    this.printed = printed;
    this.repeated = repeated;
  }

  /** Call it with every event, before that is written. */
  public void on(RunEvent event) {
    switch (event) {
      case RunEvent.CommandStarted probe when !probe.changes() -> {
        var request = new Request(probe.node(), probe.text(), probe.input());
        running.put(probe.id(), new Running(request, Optional.ofNullable(stored.get(request))));
      }
      case RunEvent.CommandOutput output -> add(output);
      case RunEvent.CommandEnded end -> end(end);
      case RunEvent.RunEnded end -> running.values().forEach(this::release);
      default -> {
      }
    }
  }

  private void add(RunEvent.CommandOutput output) {
    var probe = running.get(output.id());
    if (probe == null) {
      printed.accept(output);
      return;
    }
    var line = new Line(output.stream(), output.line());
    int position = probe.lines.size();
    probe.lines.add(line);
    probe.size += line.text().length() + 1;
    probe.held.add(output);
    if (probe.like.filter(last -> position < last.lines().size() && last.lines().get(position).equals(line))
        .isEmpty()) {
      release(probe);
    }
    if (probe.size > CAPACITY) {
      running.remove(output.id());
    }
  }

  private void release(Running probe) {
    probe.like = Optional.empty();
    probe.held.forEach(printed);
    probe.held.clear();
  }

  private void end(RunEvent.CommandEnded end) {
    var probe = running.remove(end.id());
    if (probe == null) {
      return;
    }
    var same = probe.like.filter(last -> last.lines().size() == probe.lines.size());
    if (same.isPresent()) {
      repeated.accept(end, same.get().id());
      return;
    }
    release(probe);
    if (probe.size >= SHORTEST) {
      store(probe.request, new Stored(end.id(), probe.lines, probe.size));
    }
  }

  private void store(Request request, Stored output) {
    var replaced = stored.put(request, output);
    used += output.size() - (replaced == null ? 0 : replaced.size());
    while (used > CAPACITY) {
      used -= stored.pollFirstEntry().getValue().size();
    }
  }
}
