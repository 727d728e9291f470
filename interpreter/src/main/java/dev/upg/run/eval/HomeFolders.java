package dev.upg.run.eval;

import dev.upg.language.check.CheckedProgram;
import dev.upg.language.diagnostic.Code;
import dev.upg.language.source.Span;
import dev.upg.language.type.Type;
import dev.upg.language.type.Types;
import dev.upg.language.value.Value;
import dev.upg.run.effect.CommandEffect;
import dev.upg.run.effect.Failure;
import dev.upg.run.effect.RemoteRequest;
import dev.upg.run.journal.Answer;
import dev.upg.run.journal.Place;
import dev.upg.run.journal.Step;
import dev.upg.run.state.Position;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Paths of the inventory that begin with {@code ~}: the home folder of the user that the node's commands run as unless they
 * say otherwise. The node is asked for it when the first of them is used, once in a run.
 */
final class HomeFolders {
  private static final Pattern BELOW = Pattern.compile("(~[A-Za-z0-9._-]*)((?:/.*)?)", Pattern.DOTALL);
  private static final Duration LIMIT = Duration.ofSeconds(30);

  private final Set<String> paths;
  private final Map<String, String> known = new ConcurrentHashMap<>();

  HomeFolders(CheckedProgram program) {
    this.paths = program.groups().values().stream().flatMap(group -> group.type().variables().entrySet().stream())
        .filter(variable -> Types.holds(variable.getValue(), part -> part == Type.Simple.PATH)).map(Map.Entry::getKey)
        .collect(Collectors.toSet());
  }

  /** A variable of a node. */
  Value variable(Value.NodeRef node, String name, Frame frame, Span at) {
    var value = node.variables().getOrDefault(name, Value.NONE);
    return paths.contains(name) ? absolute(value, node, frame, at) : value;
  }

  private Value absolute(Value value, Value.NodeRef node, Frame frame, Span at) {
    if (value instanceof Value.Items(var items)) {
      return new Value.Items(items.stream().map(item -> absolute(item, node, frame, at)).toList());
    }
    if (!(value instanceof Value.Str(var path)) || !path.startsWith("~")) {
      return value;
    }
    var below = BELOW.matcher(path);
    return below.matches() ? Value.text(folder(below.group(1), node, frame, at) + below.group(2)) : value;
  }

  /** The journal has it, too: what was done on a node that is down by now is still known to be done. */
  private String folder(String home, Value.NodeRef node, Frame frame, Span at) {
    var key = home + "@" + node.name();
    var place = Place.ROOT.then(new Step.Global(key));
    var results = frame.ledger().results();
    var folder = Optional.ofNullable(known.get(key))
        .or(() -> frame.ledger().history().answer(place).flatMap(results::value).map(Value::show));
    if (folder.isEmpty()) {
      folder = Optional.of(ask(home, node, frame, at));
      results.probed(place, results.request(node.name(), home, List.of()), Position.START.purpose(),
          new Answer.OfValue(Value.text(folder.get())));
    }
    known.put(key, folder.get());
    return folder.get();
  }

  private static String ask(String home, Value.NodeRef node, Frame frame, Span at) {
    var probe = new CommandEffect(RemoteRequest.of(node, "printf '%s\\n' " + home, LIMIT));
    var result = (Value.Fields) frame.context().effects().look(probe, frame.unrecorded(), at);
    var folder = result.values().getOrDefault("stdout", Value.text("")).show().strip();
    if (!folder.startsWith("/")) {
      throw Failure.of(Code.BAD_VALUE, "Can't expand `" + home + "` on `" + node.name() + "`", at,
          "the user doesn't exist or has no home directory");
    }
    return folder;
  }
}
