package dev.upg.run.history;

import dev.upg.run.journal.Entry;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A scope that was entered and not put back.
 *
 * @param shown the call as written
 * @param node in whose work it was entered
 * @param before what it had looked up before it was entered, by name: whoever puts it back by hand needs that
 * @param enterText what its {@code enter as} says; may be empty
 * @param leaveText the same of {@code leave as}
 * @param isUnsure whether no change of its {@code enter} is known to have succeeded
 * @param failure why the latest process couldn't restore it; may be empty
 * @param restoresNothing see {@link Entry.ScopeEntered}
 */
public record OpenScope(String shown, Optional<String> node, Map<String, String> before, String enterText,
    String leaveText, boolean isUnsure, String failure, boolean isHarmful, boolean restoresNothing) {
  /** A longer value isn't shown on the screen. */
  private static final int LONGEST = 40;

  public static OpenScope of(Entry.ScopeEntered entered) {
    return of(entered, false, "");
  }

  static OpenScope of(Entry.ScopeEntered entered, boolean isUnsure, String failure) {
    return new OpenScope(entered.shown(), entered.node().or(entered.place()::itemName), entered.before(),
        entered.enterText(), entered.leaveText(), isUnsure, failure, entered.harmful(), entered.restoresNothing());
  }

  public String withFailure(Function<OpenScope, String> shown) {
    return shown.apply(this) + (failure.isEmpty() ? "" : ": " + failure);
  }

  OpenScope certain() {
    return new OpenScope(shown, node, before, enterText, leaveText, false, failure, isHarmful, restoresNothing);
  }

  /** Whether it sets what an undone run has left, which a rollback records as {@link #brief} and that run's name. */
  boolean repeats(String inherited) {
    return Stream.of(this, certain()).anyMatch(scope -> inherited.startsWith(scope.brief() + ", "));
  }

  /** Its texts go too, since they may hold values. */
  public OpenScope withoutValues() {
    return new OpenScope(shown, node, Map.of(), "", "", isUnsure, "", isHarmful, restoresNothing);
  }

  /** For files and programs: the call with every saved value, as {@code drained(node) (on kv-2, weight was 100)}. */
  public String text() {
    return line(shown, values(Integer.MAX_VALUE));
  }

  /** What it has set and where, without how to restore it. */
  String title() {
    return line(enterText.isEmpty() ? shown : enterText, List.of());
  }

  /** For a message, whose wording a user's test may expect: the same as {@link #brief}, in brackets. */
  public String inMessage() {
    return line(enterText.isEmpty() ? shown : enterText, howToRestore());
  }

  private List<String> howToRestore() {
    return leaveText.isEmpty() ? values(LONGEST) : List.of("restore " + leaveText);
  }

  /** For the screen: its texts, or else the call and the short values. */
  public String brief() {
    var set = node.map(name -> name + ": ").orElse("") + (enterText.isEmpty() ? shown : enterText);
    var facts = Stream.concat(Stream.of("may not have been set").filter(_ -> isUnsure),
        howToRestore().stream());
    return Stream.concat(Stream.of(set), facts).collect(Collectors.joining("; "));
  }

  /** For a setting that only the operator can restore: its texts, or else the call, with every saved value. */
  public String whole() {
    return line(enterText.isEmpty() ? shown : enterText,
        Stream.concat(Stream.of("restore " + leaveText).filter(any -> !leaveText.isEmpty()),
            values(Integer.MAX_VALUE).stream()).toList());
  }

  private List<String> values(int longest) {
    var values = new ArrayList<String>();
    before.forEach((name, value) -> {
      if (value.length() <= longest) {
        values.add(name + " was " + value.strip().replaceAll("\\s+", " "));
      }
    });
    if (values.size() < before.size()) {
      values.add("old values in the report");
    }
    return values;
  }

  private String line(String name, List<String> details) {
    var facts = new ArrayList<String>();
    node.ifPresent(known -> facts.add("on " + known));
    if (isUnsure) {
      facts.add("may not have been set");
    }
    facts.addAll(details);
    return facts.isEmpty() ? name : name + " (" + String.join(", ", facts) + ")";
  }
}
