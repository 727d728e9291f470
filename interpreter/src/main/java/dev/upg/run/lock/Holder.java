package dev.upg.run.lock;

import java.time.DateTimeException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Who works on a cluster.
 *
 * @param run the run's name
 * @param since ISO 8601
 * @param doing the playbook's title
 * @param folder of the run, on {@code host}
 * @param stopped true for a run that ended half-way: it has no process that could renew the lease
 * @param now what it is at, or what it left half done; may be empty
 * @param fence the fencing number of a run in a shared store, which grows with each process; 0 for a run in a directory
 * @param entries how many journal entries such a run has made durable; for any other, the bytes of its {@link JournalCopy}, or 0 if it keeps none
 */
public record Holder(String run, String user, String host, long pid, String since, String doing, String folder,
    boolean stopped, String now, long fence, long entries, RollbackOffer rollback) {
  private static final Pattern FENCED = Pattern.compile("(.+)@(\\d{1,18})");

  public Holder(String run, String user, String host, long pid, String since, String doing, String folder,
      boolean stopped, String now) {
    this(run, user, host, pid, since, doing, folder, stopped, now, 0, 0, RollbackOffer.NONE);
  }

  public Holder fenced(long number, long durableEntries) {
    return new Holder(run, user, host, pid, since, doing, folder, stopped, now, number, durableEntries, rollback);
  }

  public Holder withCopy(long bytes) {
    return fenced(0, bytes);
  }

  public boolean hasCopy() {
    return !isInStore() && entries > 0;
  }

  public Holder with(RollbackOffer offer) {
    return new Holder(run, user, host, pid, since, doing, folder, stopped, now, fence, entries, offer);
  }

  /** If so, {@code folder} is the store's URL. */
  public boolean isInStore() {
    return fence > 0;
  }

  /** What the lock file names as its run. With the fencing number in it, a process can't renew or release its successor's lock. */
  String owner() {
    return isInStore() ? run + "@" + fence : run;
  }

  boolean succeeds(Holder other) {
    return run.equals(other.run) && fence > other.fence;
  }

  /** Whether this is the other process, or a later one of its run. Without a store, all of them are on one machine. */
  boolean isOrFollows(Holder other) {
    try {
      return run.equals(other.run)
          && (isInStore() ? fence >= other.fence : !Instant.parse(since).isBefore(Instant.parse(other.since)));
    } catch (DateTimeException writtenByHand) {
      return false;
    }
  }

  /** The same, at something else. */
  public Holder at(String something) {
    return new Holder(run, user, host, pid, since, doing, folder, stopped, something, fence, entries, rollback);
  }

  /** The same run, ended half-way. */
  public Holder stoppedWith(String leftBehind) {
    return new Holder(run, user, host, pid, since, doing, folder, true, leftBehind, fence, entries, rollback);
  }

  /** What it may have left, if it has stopped responding. */
  public String lastReport() {
    return now.isEmpty() ? "unknown; any node may be down" : now + ". Those nodes, or later ones, may be down";
  }

  /** One {@code name=value} a line. */
  public String text() {
    var lines = new ArrayList<>(List.of("run=" + owner(), "user=" + user, "host=" + host, "pid=" + pid,
        "since=" + since, "doing=" + doing, "folder=" + folder, "stopped=" + stopped, "now=" + now));
    if (isInStore() || hasCopy()) {
      lines.add("entries=" + entries);
    }
    if (!rollback.equals(RollbackOffer.NONE)) {
      lines.addAll(List.of("returns=" + rollback.returns(), "manual=" + rollback.manual()));
    }
    return lines.stream().map(line -> line.replaceAll("\\R", " ") + "\n").collect(Collectors.joining());
  }

  /** The fields in these lines, as {@link #text} writes them. */
  public static Map<String, String> fields(List<String> lines) {
    var fields = new LinkedHashMap<String, String>();
    lines.stream().map(line -> line.split("=", 2)).filter(field -> field.length == 2)
        .forEach(field -> fields.put(field[0], field[1]));
    return fields;
  }

  public static Holder of(Map<String, String> fields) {
    var owner = fields.getOrDefault("run", "?");
    var fenced = FENCED.matcher(owner);
    return new Holder(fenced.matches() ? fenced.group(1) : owner, fields.getOrDefault("user", "?"),
        fields.getOrDefault("host", "?"), number(fields.getOrDefault("pid", "")), fields.getOrDefault("since", "?"),
        fields.getOrDefault("doing", "?"), fields.getOrDefault("folder", "?"),
        Boolean.parseBoolean(fields.getOrDefault("stopped", "")), fields.getOrDefault("now", ""),
        fenced.matches() ? number(fenced.group(2)) : 0, number(fields.getOrDefault("entries", "")),
        new RollbackOffer(fields.getOrDefault("returns", ""), fields.getOrDefault("manual", "")));
  }

  /** 0 for a file that somebody wrote by hand. */
  private static long number(String text) {
    return text.matches("\\d{1,18}") ? Long.parseLong(text) : 0;
  }
}
