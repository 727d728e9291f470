package dev.upg.rehearse.plan;

import dev.upg.language.diagnostic.Cells;
import dev.upg.language.source.Lines;
import dev.upg.run.event.RunEvent;
import dev.upg.run.journal.Entry;
import dev.upg.run.journal.Place;
import dev.upg.transport.host.Command;
import dev.upg.transport.host.CommandResult;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Names the points of a run as it passes them. Positions in the journal would vary with the number of polls and the order of threads, so a name is
 * based on the place in the playbook. Thread-safe.
 */
public final class Trace {
  private static final int TITLE = 60;
  private static final String RENEWAL_THREAD = "upg-lock";
  private static final Pattern DIGITS = Pattern.compile("\\d+");

  private final Map<String, Point> points = new LinkedHashMap<>();
  private final Map<String, Integer> occurrences = new HashMap<>();
  private final Map<Thread, RunEvent.CommandStarted> sending = new HashMap<>();
  /** By key and by job. */
  private final Map<Object, Entry.Intent> intents = new HashMap<>();
  /** By job. */
  private final Map<String, Change> sent = new HashMap<>();
  private final Set<String> succeeded = new LinkedHashSet<>();
  /** A request is named after the last entry of its thread, or of the thread that started it. */
  private final InheritableThreadLocal<String> anchor = new InheritableThreadLocal<>();

  /** A command that changes a node, as that node received it. */
  public record Change(Entry.Intent intent, String host, Command command) {}

  /** A probe gets the place of the next entry, which its statement writes. */
  public synchronized List<Point> points() {
    var placed = new ArrayList<Point>();
    var next = Place.ROOT;
    for (var point : inStableOrder().reversed()) {
      next = point.type().isEntry() ? point.place() : next;
      placed.add(point.type() == Point.Type.PROBE || point.type() == Point.Type.CALL
          ? new Point(point.type(), point.name(), next, point.text())
          : point);
    }
    return List.copyOf(placed.reversed());
  }

  /** Lock requests are sent in parallel, but a disaster must strike the same ones in every rehearsal. */
  private List<Point> inStableOrder() {
    var all = new ArrayList<>(points.values());
    int start = 0;
    for (int end = 0; end <= all.size(); end++) {
      if (end == all.size() || all.get(end).type() != Point.Type.INTERNAL) {
        all.subList(start, end).sort(Comparator.comparing(Point::name));
        start = end + 1;
      }
    }
    return all;
  }

  public synchronized Point entry(Entry entry) {
    if (entry instanceof Entry.Intent intent) {
      intents.put(intent.key(), intent);
      intent.job().ifPresent(job -> intents.put(job, intent));
    }
    var point = switch (entry) {
      case Entry.Intent e -> ofChange(Point.Type.INTENT, "the intent to run ", e.key());
      case Entry.Started e -> ofChange(Point.Type.ENTRY, "the start of ", e.job());
      case Entry.Result e -> ofChange(Point.Type.RESULT, "the result of ", e.key());
      case Entry.Failed e -> ofChange(Point.Type.RESULT, "the failure of ", e.key());
      case Entry.Forgotten e -> ofChange(Point.Type.ENTRY, "the cleanup after ", e.job());
      case Entry.Look e -> at(e.key(), "a probe's result");
      case Entry.Gate e -> at(e.place(), "the check " + quoted(e.condition()));
      case Entry.Done e -> at(e.place(), "the end of a statement");
      case Entry.Planned e -> at(e.place(), "the start of a loop");
      case Entry.ScopeEntered e -> at(e.place(), "the start of " + quoted(e.shown()));
      case Entry.ScopeLeaving e -> at(e.place(), "the end of a `with` block");
      case Entry.ScopeLeft e -> at(e.place(), "the restore of " + quoted(e.shown()));
      case Entry.Rescued e -> at(e.place(), "the start of a `rescue`");
      case Entry.Dropped e -> at(e.place(), "that a statement starts over");
      case Entry.Group e when e.parts().getLast() instanceof Entry.Dropped last ->
        at(last.place(), "that a statement starts over");
      case Entry.Node e ->
        at(Place.ROOT, "the " + (e.state() == Entry.Node.State.STARTED ? "start" : "end") + " of work on " + e.node());
      case Entry.VersionSeen e -> at(Place.ROOT, "the version of " + e.node());
      case Entry.Began e -> at(Place.ROOT, "the start of the " + e.how());
      case Entry.Ended e -> at(Place.ROOT, "the end of the run");
      default -> at(Place.ROOT, "a decision");
    };
    if (!(entry instanceof Entry.Started)) {
      anchor.set(point.name());
    }
    return point;
  }

  /** The changes that upg has sent, whatever became of them. */
  public synchronized List<Entry.Intent> sent() {
    return sent.values().stream().map(Change::intent).toList();
  }

  /** The changes that the nodes reported as successful, in that order. */
  public synchronized List<Change> changes() {
    return succeeded.stream().map(sent::get).toList();
  }

  public synchronized void finished(String job, CommandResult result) {
    if (result.succeeded()) {
      succeeded.add(job);
    }
  }

  public synchronized Point change(Point.Type type, String host, Command command) {
    var job = command.job().orElseThrow();
    sent.put(job, new Change(intents.get(job), host, command));
    return ofChange(type, "", job);
  }

  /** Repeats of a request are the same point. Digits are ignored, because ports and temporary directories differ between clusters. */
  public synchronized Point request(Point.Type type, String host) {
    var command = sending.get(Thread.currentThread());
    if (command == null || command.changes() && type == Point.Type.PROBE) {
      return internal("a lock request on " + host);
    }
    var text = command.input().filter(input -> !input.isBlank()).map(input -> input + " | ").orElse("")
        + command.text();
    return add(
        new Point(type, anchor.get() + " " + command.node() + " " + DIGITS.matcher(text).replaceAll(""), Place.ROOT,
            quoted(Lines.withInput(command.text(), Lines.typed(command.input().orElse("")))) + " on "
                + command.node()));
  }

  public synchronized Point internal(String text) {
    var point = new Point(Point.Type.INTERNAL, anchor.get() + " " + text, Place.ROOT, text);
    // The clock decides when a lease is renewed, so another run wouldn't reach that point. Random strikes can still hit it.
    return Thread.currentThread().getName().startsWith(RENEWAL_THREAD) ? point : add(point);
  }

  /** Events tell the playbook's requests from upg's own, and have their secrets hidden. */
  public synchronized void on(RunEvent event) {
    if (event instanceof RunEvent.CommandStarted command) {
      sending.put(Thread.currentThread(), command);
    } else if (event instanceof RunEvent.CommandEnded) {
      sending.remove(Thread.currentThread());
    }
  }

  /** A killed process never reports the end of its commands. */
  public synchronized void newProcess() {
    sending.clear();
  }

  public static String title(Entry.Intent intent) {
    return quoted(intent.title()) + intent.node().map(node -> " on " + node).orElse("");
  }

  public static String quoted(String text) {
    return "`" + Cells.cut(text.strip().replaceAll("\\s+", " "), TITLE, "…") + "`";
  }

  private Point ofChange(Point.Type type, String prefix, Object keyOrJob) {
    var intent = intents.get(keyOrJob);
    return counted(type, prefix + intent.key(), intent.key(), prefix + title(intent));
  }

  private Point at(Place place, String text) {
    return counted(Point.Type.ENTRY, text + place, place,
        text + place.itemName().map(item -> " for " + item).orElse(""));
  }

  private Point counted(Point.Type type, String name, Place place, String text) {

    return add(new Point(type, name + " " + occurrences.merge(name, 1, Integer::sum), place, text));
  }

  private Point add(Point point) {
    points.putIfAbsent(point.name(), point);
    return point;
  }
}
