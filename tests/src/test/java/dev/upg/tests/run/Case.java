package dev.upg.tests.run;

import dev.upg.language.value.Quantities;
import dev.upg.tests.CaseFile;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * What the world around a run does, from a {@code .case} file: parameters, answers of the person, and what the hosts
 * answer. Its form is told in {@code tests/README.md}.
 */
final class Case {
  final Map<String, Object> settings = new LinkedHashMap<>();
  final List<String> limit = new ArrayList<>();
  final List<Answer> answers = new ArrayList<>();
  String confirm = "nobody";
  Optional<String> stopAt = Optional.empty();
  Optional<String> stopNowAt = Optional.empty();
  Optional<Duration> stopAfter = Optional.empty();
  Optional<String> pauseAt = Optional.empty();
  Optional<Duration> goOnAfter = Optional.empty();
  int retries;
  boolean checksHealth;
  boolean byNode;
  boolean requests;

  /** What a host says to a command; used once unless {@code always}. */
  static final class Answer {
    final String node;
    final String text;
    final boolean always;
    int code;
    Duration took = Duration.ZERO;
    Optional<Duration> suspension = Optional.empty();
    Optional<String> failure = Optional.empty();
    Optional<String> after = Optional.empty();
    final List<String> out = new ArrayList<>();
    final List<String> err = new ArrayList<>();
    boolean isCut;
    boolean isMuch;
    boolean used;

    Answer(String node, String text, boolean always) {
      this.node = node;
      this.text = text;
      this.always = always;
    }
  }

  static Case read(Path file) {
    var found = new Case();
    if (Files.exists(file)) {
      var written = CaseFile.read(file);
      written.settings().forEach(found::setting);
      for (var exchange : written.exchanges()) {
        var answer = new Answer(exchange.node(), exchange.request(), exchange.always());
        exchange.answer().forEach(line -> detail(answer, line.word(), line.rest().stripTrailing()));
        found.answers.add(answer);
      }
    }
    return found;
  }

  private void setting(CaseFile.Line line) {
    var rest = line.rest();
    switch (line.word()) {
      case "param" -> settings.put(rest.substring(0, rest.indexOf('=')), rest.substring(rest.indexOf('=') + 1));
      case "limit" -> limit.add(rest);
      case "confirm" -> confirm = rest;
      case "stop-at" -> stopAt = Optional.of(rest);
      case "stop-now-at" -> stopNowAt = Optional.of(rest);
      case "stop-after" -> stopAfter = Quantities.duration(rest);
      case "pause-at" -> pauseAt = Optional.of(rest);
      case "go-on-after" -> goOnAfter = Quantities.duration(rest);
      case "retries" -> retries = Integer.parseInt(rest);
      case "checks-health" -> checksHealth = true;
      case "by-node" -> byNode = true;
      case "requests" -> requests = true;
      default -> throw line.unknown();
    }
  }

  private static void detail(Answer answer, String word, String rest) {
    switch (word) {
      case "exit" -> answer.code = Integer.parseInt(rest);
      case "out" -> answer.out.add(rest);
      case "err" -> answer.err.add(rest);
      case "much" -> answer.isMuch = true;
      case "cut" -> answer.isCut = true;
      case "took" -> answer.took = Quantities.duration(rest).orElseThrow();
      case "suspended" -> answer.suspension = Quantities.duration(rest);
      case "fail" -> answer.failure = Optional.of(rest);
      case "after" -> answer.after = Optional.of(rest);
      default -> throw new IllegalArgumentException(word);
    }
  }
}
