package dev.upg.lint.flow;

import dev.upg.language.command.Invocation;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Recognizes a command that undoes another by its shape: the same words, but for an opposite or a new value. */
public final class Shapes {
  private static final Pattern TOKEN = Pattern.compile("<[\\w.]*>|-?\\d+[a-z%]*|[A-Z]?[a-z]+|[A-Z]+");
  private static final Pattern VALUE = Pattern
      .compile("<.*>|-?\\d.*|true|false|on|off|yes|no|null|none|all|default|primaries");
  private static final Pattern SETTER = Pattern.compile("set.*|config.*|alter|put|sysctl|weight|scale|patch");
  private static final List<List<String>> OPPOSITES = Stream
      .of("disable enable", "enable disable", "off on", "on off", "false true", "true false",
          "stop start", "pause resume", "suspend resume", "freeze thaw", "enter exit", "enter leave", "begin end",
          "out in", "set reset", "set rm",
          "set clear", "add rm", "add remove", "add del", "add delete", "post delete", "put delete", "drain revive",
          "drain resume", "add expire", "remove add", "drain ready", "maint ready",
          "offline online", "detach attach",
          "deregister register", "depool pool", "touch rm", "a d", "i d")
      .map(pair -> List.of(pair.split(" "))).toList();

  private Shapes() {}

  public static boolean undoes(Invocation later, Invocation earlier) {
    var set = tokens(earlier);
    var reset = tokens(later);
    int same = Arrays.mismatch(set.toArray(), reset.toArray());
    if (same < 0 || same == Math.min(set.size(), reset.size()) || earlier.program().matches("echo|printf|logger")) {
      return false;
    }
    var from = set.get(same);
    var to = reset.get(same);
    var rest = set.subList(same + 1, set.size());
    var laterRest = reset.subList(same + 1, reset.size());
    // The same change may be made to several settings at once.
    if (rest.stream().map(word -> word.equals(from) ? to : word).toList().equals(laterRest) || from.equals("none")) {
      rest = laterRest;
    }
    if (areOpposite(from, to)) {
      // The way back often needs fewer words: no value, no reason, no time limit.
      return rest.containsAll(laterRest) || (!rest.isEmpty() && laterRest.containsAll(rest));
    }
    return rest.equals(laterRest) && (VALUE.matcher(from).matches() || !to.matches("-?\\d.*"))
        && (VALUE.matcher(to).matches() || from.equals("none"))
        && set.subList(0, same).stream().anyMatch(word -> SETTER.matcher(word).matches()) && !set.contains("version");
  }

  private static boolean areOpposite(String from, String to) {
    return to.equals("un" + from) || OPPOSITES.stream().anyMatch(pair -> pair.equals(List.of(from, to))
        || (pair.getFirst().length() > 2 && from.contains(pair.getFirst())
            && from.replace(pair.getFirst(), pair.getLast()).equals(to)));
  }

  private static List<String> tokens(Invocation command) {
    return TOKEN.matcher(command.text().replace("rm -f ", "rm ").replace("''", " none ")).results()
        .map(token -> token.group().toLowerCase(Locale.ROOT)).toList();
  }
}
