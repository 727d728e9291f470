package dev.upg.run.state;

import dev.upg.language.value.Value;
import dev.upg.run.event.Reporter;
import dev.upg.run.journal.Answer;
import dev.upg.run.journal.Answer.OnlyCode.Why;
import dev.upg.run.journal.Entry;
import dev.upg.run.journal.Place;
import dev.upg.run.journal.Reason;
import dev.upg.run.journal.RunKey;
import dev.upg.run.journal.Step;
import dev.upg.transport.host.CommandResult;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Records answers whole, and gives each only to the request that it answered. Thread-safe. */
public final class Results {
  private static final int DIGITS = 24;
  private static final int LONG_LIST = 16;
  /** An answer with more characters isn't recorded as it is. */
  private static final int LARGE = 16 * 1024;
  /** Not a type of the language: its field {@code name} refers to a list of nodes. */
  private static final String SHARED = "(list)";
  private static final int COMPRESSIONS = 8;

  private record Compression(Object source, Answer stored) {}

  /** The most recent first. */
  private final Deque<Compression> compressed = new ConcurrentLinkedDeque<>();
  private final Ledger ledger;
  private final Reporter reporter;
  private final Map<String, String> files = new ConcurrentHashMap<>();
  private final Map<Place, Value> shared = new ConcurrentHashMap<>();
  private volatile Optional<RunKey> key = Optional.empty();

  Results(Ledger ledger, Reporter reporter) {
    this.ledger = ledger;
    this.reporter = reporter;
    files.putAll(ledger.state().files());
  }

  /** Without a key, an answer that contains a secret isn't saved. */
  public void unlock(Optional<RunKey> runKey) {
    key = runKey;
  }

  public Optional<RunKey> key() {
    return key;
  }

  /** Identifies a request by {@code parts}, which is all that it sends. A secret that the run has obtained may differ in a resume, so its value doesn't count. */
  public Request request(String node, String what, List<String> parts) {
    var lasting = parts.stream().map(reporter.obtained()::hide).toList();
    var whole = joined(lasting.stream());
    var masked = joined(lasting.stream().map(reporter::hideInputs));
    var needed = key.filter(any -> !masked.equals(whole));
    // A probe can do without the key, but the changes that follow it are likely to hold its secret too.
    needed.ifPresent(RunKey::prepare);
    return new Request(node, what, digest(node + " " + masked),
        () -> needed.map(secret -> "." + secret.hash("") + "." + secret.hash(whole)).orElse(""));
  }

  private static String joined(Stream<String> parts) {
    return parts.map(part -> part.length() + ":" + part).collect(Collectors.joining());
  }

  public static String digest(String text) {
    return sha256(text.getBytes(StandardCharsets.UTF_8)).substring(0, DIGITS);
  }

  /** In hexadecimal digits. */
  public static String sha256(byte[] bytes) {
    try {
      return HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(bytes));
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException(e);
    }
  }

  /** The recorded answer to a probe. A check that can't be decrypted is repeated. */
  public Optional<Answer> probe(Place at, Request request, Position.Purpose purpose) {
    return keyOf(at, request, purpose).flatMap(ledger.history()::answer).map(this::opened)
        .filter(answer -> !(answer instanceof Answer.Masked) || !purpose.isCheck());
  }

  /** An equal probe may have another key: when a list has lost a node, or an edit has moved its statement. */
  private Optional<Place> keyOf(Place at, Request request, Position.Purpose purpose) {
    var history = ledger.history();
    var own = history.probe(at);
    if (own.isPresent() && own.get().request().map(request::isLike).orElse(true)) {
      return Optional.of(at);
    }
    if (own.isEmpty() && (!history.isRevised() || purpose.isCheck() || request.node().isEmpty())) {
      return Optional.empty();
    }
    return history.probes(own.isEmpty(), request::isLike).stream().map(Entry.Look::key)
        .filter(other -> own.isPresent()
            ? uncounted(other).equals(uncounted(at))
            : other.itemName().equals(at.itemName()))
        .findFirst();
  }

  private static List<Step> uncounted(Place key) {
    return key.parent().steps().stream()
        .map(step -> step instanceof Step.Call call ? new Step.Call(call.function(), 0) : step).toList();
  }

  public void probed(Place at, Request request, Position.Purpose purpose, Answer answer) {
    var stored = storedProbe(answer);
    ledger.write(now -> new Entry.Look(now, at, stored, Optional.of(request.digest()),
        Optional.of(purpose.owner()), Optional.of(purpose.use())));
  }

  /** Several probes in a row often share one answer, and masking and compressing a large one is slow. */
  @SuppressWarnings("ReferenceEquality")
  private Answer storedProbe(Answer answer) {
    Object source = answer instanceof Answer.OfValue(var value) ? value : answer;
    for (var known : compressed) {
      if (known.source() == source) {
        return known.stored();
      }
    }
    var stored = stored(answer);
    if (stored instanceof Answer.Compressed) {
      compressed.addFirst(new Compression(source, stored));
      while (compressed.size() > COMPRESSIONS) {
        compressed.pollLast();
      }
    }
    return stored;
  }

  /** Records how a statement has ended: with what it returned, if anything. A resume keeps that as long as it would keep a probe's answer. */
  public void ended(Position statement, Optional<Value> returned) {
    probed(statement.place().outcome(), request("", "outcome", List.of()), statement.purpose(),
        new Answer.OfValue(new Value.Items(returned.stream().toList())));
  }

  /** The value that it returned, or no value; empty if the statement is to run. */
  public Optional<List<Value>> outcome(Position statement) {
    return ledger.history().answer(statement.place().outcome()).flatMap(this::value)
        .map(list -> ((Value.Items) list).values());
  }

  /** A completed change with this request, whose statement an edit has removed. */
  public Optional<Entry.Intent> removed(Request request) {
    return ledger.history().completed(true).filter(request::isLike).findFirst();
  }

  /** Records completed changes under new keys, and voids the old keys that aren't reused. */
  public void move(Map<Place, Entry.Intent> changes) {
    var entries = new ArrayList<Entry>();
    changes.forEach((to, change) -> {
      entries.add(change.moved(to, Optional.empty()));
      entries.add(new Entry.Result(ledger.time(), to, ledger.history().answer(change.key()).orElseThrow()));
    });
    entries.addAll(
        ledger.drops(changes.values().stream().map(Entry.Intent::key).filter(key -> !changes.containsKey(key)).toList(),
            Reason.MOVED));
    ledger.settle(entries);
  }

  /** Returns false if the run has read other content under this name. */
  public boolean read(String file, String sha256) {
    var before = files.putIfAbsent(file, sha256);
    if (before == null) {
      ledger.write(now -> new Entry.FileRead(now, file, sha256));
    }
    return before == null || before.equals(sha256);
  }

  /** The form of an answer in the journal. */
  public Answer stored(Answer answer) {
    var whole = usable(answer);
    var shown = switch (whole) {
      case Answer.OfCommand(var code, var stdout, var stderr, var truncated) ->
        new Answer.OfCommand(code, reporter.hideSecrets(stdout), reporter.hideSecrets(stderr), truncated);
      case Answer.OfValue(var value) when value.parts().anyMatch(this::isSecret) -> new Answer.OfValue(Value.NOTHING);
      default -> whole;
    };
    if (shown.equals(whole)) {
      return isLarge(whole) ? Answer.Compressed.of(whole) : whole;
    }
    // It isn't compressed, because its length would then say something about the secret.
    return new Answer.Masked(isLarge(whole) ? unread(shown) : shown, key.map(secret -> secret.encrypt(content(whole))));
  }

  private RunKey.Content content(Answer answer) {
    var texts = switch (answer) {
      case Answer.OfCommand command -> Stream.of(command.stdout(), command.stderr());
      case Answer.OfValue(var value) -> value.revealed().parts().filter(Results::isText).map(Value::show);
      default -> Stream.<String>empty();
    };
    return new RunKey.Content(answer, texts.flatMap(text -> reporter.obtained().in(text).stream()).distinct().toList());
  }

  public static Answer answer(CommandResult result) {
    return new Answer.OfCommand(result.code(), result.stdout(), result.stderr(), result.truncated());
  }

  /** A playbook can't read truncated output, so none of that is kept. */
  public static Answer usable(Answer answer) {
    // One character less is kept where a pair of surrogates would be split.
    return answer instanceof Answer.OfCommand(var code, var stdout, var stderr, var truncated) && truncated
        ? new Answer.OnlyCode(code,
            Math.max(stdout.length(), stderr.length()) >= CommandResult.KEPT_CHARACTERS - 1
                ? Why.TOO_LARGE
                : Why.INCOMPLETE)
        : answer;
  }

  /** The same for output that the playbook doesn't read. A small one is kept, since an edited playbook may. */
  public static Answer unread(Answer answer) {
    return usable(answer) instanceof Answer.OfCommand command && isLarge(command)
        ? new Answer.OnlyCode(command.code(), Why.NOT_READ)
        : answer;
  }

  public static boolean isLarge(Answer answer) {
    return switch (answer) {
      case Answer.OfCommand command -> command.stdout().length() + command.stderr().length() > LARGE;
      case Answer.OfValue(var value) ->
        value.parts().filter(Results::isText).mapToLong(text -> text.show().length()).sum() > LARGE;
      default -> false;
    };
  }

  private static boolean isText(Value part) {
    return part instanceof Value.Str || part instanceof Value.Json;
  }

  private boolean isSecret(Value part) {
    if (!isText(part) || !reporter.hasSecrets()) {
      return part instanceof Value.Secret;
    }
    var text = part.show();
    return !reporter.hideSecrets(text).equals(text);
  }

  /** Stays masked if it can't be decrypted. */
  public Answer opened(Answer stored) {
    return switch (stored) {
      case Answer.Masked masked ->
        masked.encrypted().flatMap(text -> key.flatMap(secret -> secret.decrypt(text))).map(this::revealed)
            .orElse(stored);
      case Answer.Compressed large -> large.whole();
      default -> stored;
    };
  }

  private Answer revealed(RunKey.Content content) {
    content.secrets().forEach(reporter.obtained()::add);
    return content.answer();
  }

  /** The form of a value that is recorded for each node. A long list of nodes in it is recorded only once. */
  public Answer storedOften(Value value) {
    return stored(new Answer.OfValue(value.mapped(part -> {
      if (!(part instanceof Value.Items list) || list.values().size() < LONG_LIST
          || !list.values().stream().allMatch(Value::isInventoryNode)) {
        return part;
      }
      var name = "~" + digest(
          list.nodes().stream().map(node -> node.name() + node.variables().keySet()).collect(Collectors.joining(" ")));
      shared.computeIfAbsent(Place.parse(name), place -> {
        ledger.write(now -> new Entry.Look(now, place, new Answer.OfValue(list), Optional.empty(), Optional.empty(),
            Optional.empty()));
        return list;
      });
      return new Value.Fields(SHARED, Map.of("name", Value.text(name)));
    })));
  }

  /** Empty if it can't be decrypted. */
  public Optional<Value> value(Answer stored) {
    return opened(stored) instanceof Answer.OfValue(var value)
        ? Optional.of(value.mapped(this::whole))
        : Optional.empty();
  }

  private Value whole(Value part) {
    if (!(part instanceof Value.Fields fields && fields.type().equals(SHARED))) {
      return part;
    }
    var place = Place.parse(fields.values().values().iterator().next().show());
    return Optional.ofNullable(shared.get(place)).or(() -> ledger.history().answer(place).flatMap(this::value))
        .orElseThrow();
  }
}
