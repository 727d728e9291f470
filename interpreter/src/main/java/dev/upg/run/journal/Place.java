package dev.upg.run.journal;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** A path through a running program. Comments and layout don't affect it. The place of an effect is also called its key. */
public record Place(List<Step> steps) implements Comparable<Place> {
  public static final Place ROOT = new Place(List.of());
  private static final Pattern STEP = Pattern.compile("\\[([^]#]*)(?:#(\\d+))?]|#(\\d+)|/([^/\\[#]+)");
  /** 0.3.0 reads this as a call. */
  private static final Pattern SCOPE_OF_ITEM = Pattern.compile("scope(\\d+):([^~]*)~(\\d+)");
  private static final Pattern ESCAPE = Pattern.compile("%([0-9a-f]{2})");
  /** A journal repeats few steps very often. */
  private static final Map<String, Step> PARSED = new ConcurrentHashMap<>();

  public Place {
    steps = List.copyOf(steps);
  }

  /** Reads what {@link #toString} wrote. */
  public static Place parse(String text) {
    return new Place(text.startsWith("~")
        ? List.of(new Step.Global(text))
        : STEP.matcher("/" + text).results().map(found -> PARSED.computeIfAbsent(found.group(), any -> step(found)))
            .toList());
  }

  private static Step step(MatchResult found) {
    if (found.group(1) != null) {
      return new Step.Item(unescaped(found.group(1)), found.group(2) == null ? 0 : Integer.parseInt(found.group(2)));
    }
    if (found.group(3) != null) {
      return new Step.Effect(Integer.parseInt(found.group(3)));
    }
    var word = found.group(4);
    var scope = SCOPE_OF_ITEM.matcher(word);
    if (scope.matches()) {
      return new Step.Scope(Integer.parseInt(scope.group(1)),
          Optional.of(new Step.Item(unescaped(scope.group(2)), Integer.parseInt(scope.group(3)))));
    }
    var stem = word.replaceFirst("\\d+$", "");
    if (stem.equals(word)) {
      return Step.Part.valueOf(word.toUpperCase(Locale.ROOT));
    }
    int number = Integer.parseInt(word.substring(stem.length()));
    return switch (stem) {
      case "" -> new Step.Statement(number);
      case "scope" -> new Step.Scope(number);
      case "gone-" -> new Step.Removed(number);
      default -> new Step.Call(stem.substring(0, stem.length() - 1), number);
    };
  }

  /** The form of a step in the journal. */
  private static String text(Step step) {
    return switch (step) {
      case Step.Statement(var index) -> "/" + index;
      case Step.Item(var name, var number) -> "[" + escaped(name) + (number == 0 ? "" : "#" + number) + "]";
      case Step.Part part -> "/" + part.name().toLowerCase(Locale.ROOT);
      case Step.Scope(var index, var item) ->
        "/scope" + index + item.map(one -> ":" + escaped(one.name()) + "~" + one.number()).orElse("");
      case Step.Call(var function, var count) -> "/" + function + "~" + count;
      case Step.Effect(var count) -> "#" + count;
      case Step.Removed(var revision) -> "/gone-" + revision;
      case Step.Global(var name) -> name;
    };
  }

  private static String unescaped(String name) {
    return ESCAPE.matcher(name)
        .replaceAll(code -> Matcher.quoteReplacement(Character.toString(Integer.parseInt(code.group(1), 16))));
  }

  private static String escaped(String name) {
    var text = new StringBuilder();
    name.chars().forEach(c -> text.append("/[]#~%".indexOf(c) >= 0 || c < ' ' ? "%%%02x".formatted(c) : (char) c));
    return text.toString();
  }

  public Place then(Step step) {
    return then(new Place(List.of(step)));
  }

  public Place then(Place rest) {
    var all = new ArrayList<>(steps);
    all.addAll(rest.steps);
    return new Place(all);
  }

  /** The key under which the end of the statement here is recorded. No effect has it, because a block has only statements. */
  public Place outcome() {
    return then(Step.Part.ELSE).then(new Step.Effect(0));
  }

  public int depth() {
    return steps.size();
  }

  public Place first(int count) {
    return new Place(steps.subList(0, count));
  }

  public Place after(int count) {
    return new Place(steps.subList(count, depth()));
  }

  public Place parent() {
    return first(depth() - 1);
  }

  public boolean endsWith(Predicate<Step> kind) {
    return !steps.isEmpty() && kind.test(steps.getLast());
  }

  public boolean isItem() {
    return endsWith(Step.Item.class::isInstance);
  }

  /** Whether this is the other place, or inside it. */
  public boolean isUnder(Place other) {
    return depth() >= other.depth() && shared(other) == other.depth();
  }

  /** Whether the program reaches this place first, as two statements of one block. */
  public boolean isBefore(Place other) {
    int at = shared(other);
    return at < Math.min(depth(), other.depth()) && steps.get(at) instanceof Step.Statement one
        && other.steps.get(at) instanceof Step.Statement two && one.index() < two.index();
  }

  /** Whether this is in a part of a statement that runs before the other's: {@code enter}, its block, and then a handler or {@code leave}. */
  public boolean isInEarlierPartThan(Place other) {
    int at = shared(other);
    return at < Math.min(depth(), other.depth()) && after(at).partOrder() < other.after(at).partOrder();
  }

  /** Whether this is in a scope's code before {@code enter}, and the other in the block of that {@code with}. */
  public boolean isInPreludeOf(Place other) {
    int at = shared(other);
    return at + 1 < depth() && at < other.depth() && steps.get(at) instanceof Step.Scope
        && steps.get(at + 1) instanceof Step.Statement && other.steps.get(at) == Step.Part.BODY;
  }

  private int partOrder() {
    var part = steps.getFirst() instanceof Step.Scope && depth() > 1 ? steps.get(1) : steps.getFirst();
    if (part == Step.Part.ENTER) {
      return 0;
    }
    if (part == Step.Part.RESCUE) {
      return 2;
    }
    return part == Step.Part.LEAVE || part == Step.Part.ALWAYS ? 3 : 1;
  }

  /** Whether this is in a block of the statement that evaluates an effect, such as a branch of the {@code if} that probes. */
  public boolean isInBlockOf(Place effect) {
    int at = shared(effect);
    return at < Math.min(depth(), effect.depth()) && !(effect.steps.get(at) instanceof Step.Statement)
        && (steps.get(at) instanceof Step.Statement || steps.get(at) == Step.Part.ELSE);
  }

  private int shared(Place other) {
    int at = 0;
    while (at < depth() && at < other.depth() && steps.get(at).equals(other.steps.get(at))) {
      at++;
    }
    return at;
  }

  public boolean isIn(Step.Part part) {
    return steps.contains(part);
  }

  /** Whether this is where a scope sets or restores its setting. */
  public boolean isOfScope() {
    return isIn(Step.Part.ENTER) || isIn(Step.Part.LEAVE);
  }

  /** Whether an edit has removed the statement. */
  public boolean isRemoved() {
    return steps.stream().anyMatch(Step.Removed.class::isInstance);
  }

  /** The places on the way here that end with such a step, the outermost first. */
  public List<Place> around(Predicate<Step> kind) {
    return IntStream.range(0, depth()).filter(at -> kind.test(steps.get(at))).mapToObj(at -> first(at + 1)).toList();
  }

  /** The names of the functions on the way here. */
  public List<String> calls() {
    return steps.stream().flatMap(step -> step instanceof Step.Call call ? Stream.of(call.function()) : Stream.empty())
        .toList();
  }

  public List<Place> items() {
    return around(Step.Item.class::isInstance);
  }

  /** The names of the items around this place, the innermost first. */
  public Stream<String> itemNames() {
    return steps.reversed().stream().flatMap(
        step -> step instanceof Step.Item item && !item.name().isEmpty() ? Stream.of(item.name()) : Stream.empty());
  }

  public Optional<String> itemName() {
    return itemNames().findFirst();
  }

  /** The innermost item; the root outside of loops. */
  public Place branch() {
    int end = depth();
    while (end > 0 && !(steps.get(end - 1) instanceof Step.Item)) {
      end--;
    }
    return first(end);
  }

  /** False for places in two items side by side. */
  public boolean isSameBranch(Place other) {
    return isUnder(other.branch()) || other.isUnder(branch());
  }

  /** The statement in the sources: the same for every item, and for each of its effects. */
  public Place pattern() {
    return new Place(steps.stream().filter(step -> !(step instanceof Step.Effect))
        .map(step -> step instanceof Step.Item ? Step.Item.ANY : step)
        .map(step -> step instanceof Step.Scope scope ? new Step.Scope(scope.index()) : step).toList());
  }

  /** Only the statements and functions on the way here, which a plan and a run have in common. */
  public Place route() {
    return new Place(steps.stream().filter(step -> step instanceof Step.Statement || step instanceof Step.Call)
        .map(step -> step instanceof Step.Call call ? new Step.Call(call.function(), 0) : step).toList());
  }

  @Override
  public int compareTo(Place other) {
    return toString().compareTo(other.toString());
  }

  @Override
  public String toString() {
    var text = steps.stream().map(Place::text).collect(Collectors.joining());
    return text.startsWith("/") ? text.substring(1) : text;
  }
}
