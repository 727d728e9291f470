package dev.upg.show.view;

import dev.upg.language.diagnostic.Names;
import dev.upg.show.view.PlanLine.Form;
import dev.upg.show.view.Screen.Mark;
import dev.upg.show.view.Screen.Style;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Merges the turns of a loop into one list of steps, which keeps the order of each. What only some servers get says so. */
final class SharedSteps {
  /** Lines in a row that are each for one server: beyond so many servers, the rest is counted. */
  private static final int MOST_VARIANTS = 4;
  /** The same for the parts of one step. */
  private static final int MOST_PARTS = 2;
  private static final int MOST_NAMES = 4;

  /** @param host its address; may be empty */
  record Server(String name, String host) {
    /** The text with placeholders for its name and address. */
    String abstracted(String text) {
      var general = replace(text, name, "<server>");
      return host.isEmpty() ? general : replace(general, host, "<host>");
    }

    private static String replace(String text, String word, String placeholder) {
      return text.contains(word)
          ? text.replaceAll("(?<![\\w<])" + Pattern.quote(word) + "(?![\\w>]|[.-]\\d)", placeholder)
          : text;
    }
  }

  /** One thing as each of the servers that get it has it. */
  private static final class Shared<T> {
    final Map<Server, T> byServer = new LinkedHashMap<>();
    /** The wordings that are true of all of them: the literal one, the one with placeholders, or both. */
    final List<String> wordings;

    Shared(Server server, T item, List<String> wordings) {
      this.wordings = new ArrayList<>(wordings);
      byServer.put(server, item);
    }

    List<Server> servers() {
      return List.copyOf(byServer.keySet());
    }
  }

  private SharedSteps() {}

  static List<PlanLine> of(Map<Server, List<PlanLine>> turns) {
    var all = List.copyOf(turns.keySet());
    var lines = new ArrayList<PlanLine>();
    var variants = new ArrayList<Shared<PlanLine>>();
    for (var shared : merge(turns, PlanLine::text)) {
      if (shared.byServer.size() == 1) {
        variants.add(shared);
      } else {
        lines.addAll(variants(variants, all));
        variants.clear();
        lines.add(line(shared, all));
      }
    }
    lines.addAll(variants(variants, all));
    return lines;
  }

  private static <T> List<Shared<T>> merge(Map<Server, List<T>> lists, Function<T, String> text) {
    var merged = new ArrayList<Shared<T>>();
    lists.forEach((server, items) -> {
      var own = new ArrayList<Shared<T>>();
      int from = 0;
      for (var item : items) {
        var wordings = List.of(text.apply(item), server.abstracted(text.apply(item)));
        int at = from;
        while (at < merged.size() && merged.get(at).wordings.stream().noneMatch(wordings::contains)) {
          at++;
        }
        if (at == merged.size()) {
          own.add(new Shared<>(server, item, wordings));
          continue;
        }
        merged.get(at).byServer.put(server, item);
        merged.get(at).wordings.retainAll(wordings);
        merged.addAll(at, own);
        from = at + own.size() + 1;
        own.clear();
      }
      merged.addAll(own);
    });
    return merged;
  }

  private static List<PlanLine> variants(List<Shared<PlanLine>> variants, List<Server> all) {
    var servers = variants.stream().flatMap(shared -> shared.servers().stream()).distinct().toList();
    boolean isShort = servers.size() <= MOST_VARIANTS;
    var shown = isShort ? servers : servers.subList(0, 1);
    var lines = new ArrayList<>(variants.stream().filter(shared -> shown.containsAll(shared.servers()))
        .map(shared -> line(shared, all)).toList());
    if (!isShort) {
      lines.add(PlanLine.of(Mark.NONE, Style.DIM,
          "(this differs for " + (servers.size() - 1) + " more servers: `-v` shows each)", Optional.empty()));
    }
    return lines;
  }

  private static PlanLine line(Shared<PlanLine> shared, List<Server> all) {
    var first = shared.byServer.values().iterator().next();
    var label = label(shared.servers(), all);
    // A label after a command would be copied with it.
    var text = label.isEmpty()
        ? shared.wordings.getFirst()
        : first.form() == Form.PROSE
            ? shared.wordings.getFirst() + " " + label
            : label + " " + shared.wordings.getFirst();
    return first.saying(text, parts(shared)).around(of(each(shared, PlanLine::inside)));
  }

  private static List<String> parts(Shared<PlanLine> step) {
    var all = step.servers();
    var parts = merge(each(step, PlanLine::parts), Function.identity());
    if (parts.stream().filter(part -> part.byServer.size() < all.size()).count() > MOST_PARTS) {
      return Stream.concat(
          parts.stream().filter(part -> part.byServer.size() == all.size()).map(part -> part.wordings.getFirst()),
          Stream.of("commands that differ by server")).toList();
    }
    return parts.stream().map(part -> (part.wordings.getFirst() + " " + label(part.servers(), all)).strip()).toList();
  }

  private static <T> Map<Server, List<T>> each(Shared<PlanLine> shared, Function<PlanLine, List<T>> part) {
    var lists = new LinkedHashMap<Server, List<T>>();
    shared.byServer.forEach((server, line) -> lists.put(server, part.apply(line)));
    return lists;
  }

  private static String label(List<Server> some, List<Server> all) {
    if (some.size() == all.size()) {
      return "";
    }
    return 2 * some.size() > all.size()
        ? "(not " + names(all.stream().filter(server -> !some.contains(server)).toList()) + ")"
        : "(only " + names(some) + ")";
  }

  private static String names(List<Server> servers) {
    return Names.of(servers.stream().map(Server::name).toList(), MOST_NAMES);
  }
}
