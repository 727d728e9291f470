package dev.upg.tests.library;

import dev.upg.cases.ListJournal;
import dev.upg.cases.RecordedCase;
import dev.upg.cases.Request;
import dev.upg.cases.Response;
import dev.upg.cases.ScriptedHosts;
import dev.upg.run.bind.Bound;
import dev.upg.run.builtin.Natives;
import dev.upg.run.clock.Clock;
import dev.upg.run.event.RunEvent.Outcome;
import dev.upg.run.history.History;
import dev.upg.run.journal.Entry;
import dev.upg.run.journal.JournalFile;
import dev.upg.run.journal.RunKey;
import dev.upg.run.state.Recording;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;

/** Repeats a recorded case with one probe's responses damaged, and finds the runs in which that makes the library bolder. */
final class FailedProbes {
  /** Functions that return true, or no problems, to let a run continue. */
  private static final Pattern GATE = Pattern
      .compile("\\w*(findings|problems|trouble)|check_\\w+|obstacles|unready|not_back"
          + "|healthy|whole|holds|is_up|alive|online|caught_up|settled|idle|is_back|is_restarted|apiserver_serves"
          + "|nameserver_answers|silent_meta_servers|no_secondaries_on|unsound_chunks|unfinished_jobs|sessions");
  private static final Set<String> PASSES = Set.of("[true]", "[[]]", "[]", "[0]", "true", "");
  /** Functions that return false or nothing for a stopped server. */
  private static final Pattern RUNNING = Pattern.compile("running|pids|processes");
  private static final Set<String> STOPPED = Set.of("[false]", "[[]]");
  /** The last statement's outermost function of the library: {@code cluster.problems(…)}, {@code etcd.down(cluster).map(…)}. */
  private static final Pattern CALL = Pattern.compile("\\.(\\w+)\\(");

  /** What becomes of a response. */
  enum Damage {
    FAILURE, TIMEOUT, EMPTY, TRUNCATED;

    Response of(Request request, Response intact) {
      var text = intact.stdout();
      return switch (this) {
        case FAILURE -> request.isCommand()
            ? Response.of(1, "", "Input/output error\n")
            : request.text().startsWith("dolphindb ") ? failed("lost") : Response.of(500, "internal error\n", "");
        case TIMEOUT -> failed("timeout");
        case EMPTY -> with(intact, "", "");
        case TRUNCATED -> with(intact, text.substring(0, text.length() / 2),
            intact.stderr().substring(0, intact.stderr().length() / 2));
      };
    }

    private static Response failed(String how) {
      return new Response(Optional.empty(), "", "", false, Duration.ZERO, Optional.of(how));
    }

    private static Response with(Response intact, String stdout, String stderr) {
      return new Response(intact.code(), stdout, stderr, false, intact.took(), intact.failure());
    }
  }

  /**
   * A run that was too bold.
   *
   * @param probe the node, and the first line of the damaged request or of its input
   * @param changesVerdict false if the intact run came to the same result, and this one only failed to notice the damage
   */
  record Fault(String what, String probe, Damage damage, boolean changesVerdict) {}

  /** @param stops the number of changes that may take a server down */
  private record Result(boolean succeeded, List<String> said, long stops) {
    String value() {
      return said.isEmpty() ? "" : said.getLast();
    }
  }

  private final RecordedCase recorded;
  private final Bound program;
  private final Map<Request, List<Response>> responses = new LinkedHashMap<>();
  private final Result intact;

  FailedProbes(RecordedCase recorded) {
    this.recorded = recorded;
    this.program = recorded.program().get();
    var hosts = recorded.responses().get();
    this.intact = run(request -> {
      var response = hosts.respond(request);
      synchronized (responses) {
        responses.computeIfAbsent(request, any -> new ArrayList<>()).add(response);
      }
      return response;
    });
  }

  List<Fault> faults() {
    var faults = new ArrayList<Fault>();
    for (var probe : responses.keySet()) {
      for (var damage : Damage.values()) {
        var last = responses.get(probe).getLast();
        if (!probe.changes() && isJudged() && !damage.of(probe, last).equals(last)) {
          judge(damaged(probe, damage)).ifPresent(
              verdict -> faults.add(new Fault(verdict.what, title(probe), damage, verdict.differs)));
        }
      }
    }
    return faults;
  }

  private boolean isJudged() {
    return calls(GATE) || calls(RUNNING) || calls("down") || calls("stop") || !intact.succeeded || intact.stops > 0;
  }

  private record Verdict(String what, boolean differs) {}

  private Optional<Verdict> judge(Result result) {
    if (result.stops > intact.stops) {
      return Optional.of(new Verdict("stops a server", true));
    }
    if (!result.succeeded
        || result.said.stream().anyMatch(line -> line.startsWith("can't ") && !intact.said.contains(line))) {
      return Optional.empty();
    }
    boolean differs = !intact.succeeded || !result.value().equals(intact.value());
    if (calls(GATE)) {
      return Optional.of(new Verdict("passes", differs)).filter(any -> PASSES.contains(result.value()));
    }
    boolean isDown = (calls(RUNNING) && STOPPED.contains(result.value()))
        || (calls("down") && result.value().length() > intact.value().length());
    if ((isDown && differs) || result.stops < intact.stops) {
      return Optional.of(new Verdict("counts a server as stopped", true));
    }
    return Optional.of(new Verdict("passes", true)).filter(any -> !intact.succeeded && result.value().isEmpty());
  }

  private boolean calls(String function) {
    return calls(Pattern.compile(function));
  }

  private boolean calls(Pattern function) {
    var last = recorded.statements().lines().toList().getLast();
    return CALL.matcher(last).results().anyMatch(call -> function.matcher(call.group(1)).matches());
  }

  /** A request that the intact run didn't send times out, so nothing makes up for the damage. */
  private Result damaged(Request probe, Damage damage) {
    var counts = new ConcurrentHashMap<Request, Integer>();
    return run(request -> {
      var known = responses.get(request);
      if (known == null) {
        return Damage.failed("timeout");
      }
      var response = known.get(Math.min(counts.merge(request, 1, Integer::sum), known.size()) - 1);
      return request.equals(probe) ? damage.of(request, response) : response;
    });
  }

  private Result run(ScriptedHosts.Responder responder) {
    var clock = Clock.virtual(Instant.parse("2026-01-01T00:00:00Z"));
    // With the usual rounds, each run of a case that has a secret would derive its key for a second.
    var opened = new Entry.Opened(clock.now(), JournalFile.FORMAT, "test", Map.of(), Map.of(RunKey.ROUNDS, "1"),
        Optional.empty());
    var journal = new ListJournal(List.of(opened));
    var told = LibraryCase.run(program, Natives.all(), new ScriptedHosts(responder, clock), clock,
        new Recording(journal, History.none(), "test", false));
    return new Result(told.outcome() == Outcome.SUCCEEDED, told.said(),
        journal.entries().stream()
            .filter(entry -> entry instanceof Entry.Intent intent && intent.meaning().mayTakeDown()).count());
  }

  private static String title(Request probe) {
    return probe.node() + ": "
        + (probe.input().isEmpty() ? probe.text() : probe.input()).strip().lines().findFirst().orElse("");
  }
}
