package dev.upg.language.command;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** A pattern of {@link CommandTable}. The head of {@code language/commands.txt} has the syntax. */
final class CommandPattern {
  private static final Pattern SPACE = Pattern.compile("\\s+");
  private static final Pattern FLAGS = Pattern.compile("-[A-Za-z]{2,}\\d*");
  /** Any other option may have a value in the next word. */
  private static final Pattern WITHOUT_VALUE = Pattern
      .compile("--(force|yes|wait|pending|quiet|now)|-[yq]|[^-].*|.*=.*|");
  private static final String REST = "...";

  private record Word(List<String> globs, boolean isRest, boolean isNext) {
    boolean matches(String word) {
      for (var glob : globs) {
        if (fits(glob, word) || (glob.length() == 2 && glob.charAt(0) == '-' && word.indexOf(glob.charAt(1)) > 0
            && FLAGS.matcher(word).matches())) {
          return true;
        }
      }
      return false;
    }
  }

  private final List<Word> wanted = new ArrayList<>();
  private final List<Word> unwanted = new ArrayList<>();

  CommandPattern(String text, Map<String, List<String>> lists) {
    for (var word : SPACE.split(text.strip(), -1)) {
      boolean isRest = word.endsWith(REST);
      boolean negated = word.startsWith("!") && !wanted.isEmpty();
      boolean isNext = word.startsWith("^") && !wanted.isEmpty();
      var globs = new ArrayList<String>();
      for (var glob : word.substring(negated || isNext ? 1 : 0, word.length() - (isRest ? REST.length() : 0))
          .split("\\|", -1)) {
        globs.addAll(
            lists.getOrDefault(glob, List.of(wanted.isEmpty() ? glob.substring(glob.lastIndexOf('/') + 1) : glob)));
      }
      (negated ? unwanted : wanted).add(new Word(globs, isRest, isNext));
    }
  }

  boolean matches(Invocation command) {
    if (!wanted.getFirst().matches(command.program())) {
      return false;
    }
    var words = command.words();
    int at = 1;
    for (var word : wanted.subList(1, wanted.size())) {
      if (word.isRest()) {
        var operands = words.stream().skip(at).filter(one -> !one.matches("-.*|\\d+")).toList();
        if (operands.isEmpty() || !operands.stream().allMatch(word::matches)) {
          return false;
        }
      } else {
        at = find(word, words, at) + 1;
        if (at == 0) {
          return false;
        }
      }
    }
    return unwanted.stream().noneMatch(word -> words.stream().anyMatch(word::matches));
  }

  /** Where the word is, or -1. What may be an option's value is the next operand only if the pattern names it. */
  private static int find(Word word, List<String> words, int from) {
    for (int at = from; at < words.size(); at++) {
      boolean matches = word.matches(words.get(at).strip());
      if (word.isNext() && !words.get(at).startsWith("-") && WITHOUT_VALUE.matcher(words.get(at - 1)).matches()) {
        return matches ? at : -1;
      }
      if (matches && !(word.isNext() && word.globs().contains("*"))) {
        return at;
      }
    }
    return -1;
  }

  /** The program, if it matches only one. */
  Optional<String> program() {
    var globs = wanted.getFirst().globs();
    return Optional.of(globs.getFirst()).filter(name -> globs.size() == 1 && !name.contains("*"));
  }

  /** Arguments that it matches, for a message. */
  String example() {
    return wanted.stream().skip(1).map(word -> word.globs().getFirst().replace('*', ' ').strip())
        .collect(Collectors.joining(" "));
  }

  private static boolean fits(String glob, String word) {
    boolean anyCase = !glob.startsWith("-");
    int star = -1;
    int retry = 0;
    int g = 0;
    int w = 0;
    while (w < word.length()) {
      if (g < glob.length() && glob.charAt(g) == '*') {
        star = g++;
        retry = w;
      } else if (glob.startsWith("?", g) || glob.regionMatches(anyCase, g, word, w, 1)) {
        g++;
        w++;
      } else if (star < 0) {
        return false;
      } else {
        g = star + 1;
        w = ++retry;
      }
    }
    return glob.substring(g).replace("*", "").isEmpty();
  }
}
