package dev.upg.run.builtin;

import dev.upg.language.value.Value;
import dev.upg.run.effect.CommandEffect;
import dev.upg.run.effect.Failure;
import dev.upg.run.effect.NativeEffect;
import dev.upg.run.effect.NativeFailure;
import dev.upg.run.effect.RemoteRequest;
import dev.upg.run.eval.NativeCall;
import dev.upg.run.eval.NativeFunction;
import dev.upg.run.state.Results;
import dev.upg.transport.host.HostFailure;
import dev.upg.transport.host.ShellQuote;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Module {@code file}. A file may hold secrets that the run doesn't know, so its content is never reported or journaled. */
final class FileNatives {
  private static final Duration PREVIEW = Duration.ofSeconds(30);

  private FileNatives() {}

  static void addTo(Map<String, NativeFunction> natives) {
    natives.put("file._inspect", call -> call.look(CommandEffect.withPrivateInput(script(call, "", List.of()))));
    natives.put("file._replace", FileNatives::replace);
    natives.put("file._fetch", FileNatives::fetch);
    natives.put("file._refuse", call -> {
      call.optional(1).ifPresent(reason -> call.refuse(call.node(0), reason.show()));
      return Value.NOTHING;
    });
    natives.put("file._is_private", call -> Value.bool(call.argument(0) instanceof Value.Secret
        || !call.maskedText(0).equals(call.text(0)) || LikelySecrets.hasPrivateKey(call.text(0))));
    natives.put("file._has_written", call -> {
      var key = noteKey(call, call.text(1));
      if (call.argument(2).equals(Value.bool(true))) {
        call.note(key, "written");
        return Value.bool(true);
      }
      return Value.bool(call.noted(key).isPresent());
    });
    natives.put("file._preview", call -> call.showDiff(() -> diff(source(call, PREVIEW),
        call.revealed(3).getBytes(StandardCharsets.UTF_8), call.list(4).stream().map(Value::show).toList())));
    natives.put("file.show_diff", call -> call.showDiff(() -> diffOfLocalFile(call)));
  }

  private static String noteKey(NativeCall call, String path) {
    return "file " + Results.digest(call.position().place() + " " + call.node(0).name() + " " + call.masked(path));
  }

  private static NodeFile source(NativeCall call, Duration timeout) {
    return new NodeFile(call, call.node(0), call.optional(1).map(Value::show), call.text(2), call.now().plus(timeout));
  }

  private static RemoteRequest script(NativeCall call, String comment, List<String> hidden) {
    var script = new StringBuilder("# " + call.text(2) + "\n");
    ((Value.Entries) call.argument(3)).values()
        .forEach((name, value) -> script.append(name.show() + "=" + ShellQuote.word(value.show()) + "\n"));
    var text = call.revealed(5);
    var environment = Map.of("SIZE", Integer.toString(text.getBytes(StandardCharsets.UTF_8).length), "HIDDEN",
        String.join("\n", hidden));
    return new RemoteRequest(call.node(0), script + comment + call.text(4), call.optional(1).map(Value::show),
        Optional.empty(), environment, Optional.of(text), Optional.empty(), call.duration(6), Set.of(0),
        Optional.empty());
  }

  private static Value replace(NativeCall call) {
    var path = ((Value.Entries) call.argument(3)).values().getOrDefault(Value.text("path"), Value.NONE).show();
    var text = call.masked(call.revealed(5));
    // With this line, a saved plan is for one text, as far as that can be shown.
    var comment = LikelySecrets.isKeyFile(path, text)
        ? ""
        : "# text " + Results.digest(String.join("\n", LikelySecrets.hide(text.lines().toList()))) + "\n";
    call.change(CommandEffect.withPrivateInput(script(call, comment, LikelySecrets.words(path, text))));
    return Value.NOTHING;
  }

  private static Value fetch(NativeCall call) throws NativeFailure {
    var directory = call.localDirectory();
    Optional<Download> download = directory.isPresent()
        ? Optional.of(Download.to(directory.get(), call.text(3)))
        : Optional.empty();
    var title = "fetch " + call.text(2) + " to " + call.text(3);
    call.change(new NativeEffect(call.node(0), title, call.duration(4), (network, limit) -> {
      if (isScripted(network) || download.isEmpty()) {
        return Value.text("not saved in a test or a practice run");
      }
      copyOnce(call, download.get(), limit);
      return Value.text("saved");
    }));
    return Value.NOTHING;
  }

  /** A repeat must not replace a backup with what the run has made of the file since. */
  private static void copyOnce(NativeCall call, Download download, Duration limit) throws NativeFailure {
    var key = noteKey(call, call.text(2) + " " + download.file());
    if (call.noted(key).isEmpty() || !Files.exists(download.file()) || call.position().isInHandler()) {
      download.copy(source(call, limit));
      call.note(key, "fetched");
    }
  }

  private static boolean isScripted(NativeEffect.Network network) throws NativeFailure, InterruptedException {
    try {
      return network.scripted().isPresent();
    } catch (HostFailure e) {
      throw new NativeFailure("The file can't be fetched: " + e.getMessage(), e.remedy());
    }
  }

  private static List<String> diffOfLocalFile(NativeCall call) {
    var target = new NodeFile(call, call.node(0), Optional.empty(), call.text(1), call.now().plus(PREVIEW));
    try (var in = Files.newInputStream(Path.of(call.text(2)))) {
      return diff(target, in.readNBytes(FileDiff.LARGEST + 1), List.of());
    } catch (IOException | InvalidPathException e) {
      return List.of(heading(target), "(not shown: " + call.text(2) + " can't be read)");
    }
  }

  private static String heading(NodeFile target) {
    return target.path() + " on " + target.node().name();
  }

  /** A heading and the differences; empty if there are none. */
  private static List<String> diff(NodeFile target, byte[] content, List<String> attributes) {
    Optional<byte[]> old;
    try {
      old = target.start(FileDiff.LARGEST + 1);
    } catch (Failure | NativeFailure e) {
      return List.of(heading(target), "(not shown: it can't be read on the node)");
    }
    var facts = new ArrayList<>(attributes);
    if (old.isEmpty()) {
      facts.addFirst("new file");
    }
    var lines = new ArrayList<>(FileDiff.lines(target.path(), old.orElse(new byte[0]), content, target.call()::masked));
    if (!lines.isEmpty() || !facts.isEmpty()) {
      lines.addFirst(heading(target) + (facts.isEmpty() ? "" : " (" + String.join(", ", facts) + ")"));
    }
    return List.copyOf(lines);
  }
}
