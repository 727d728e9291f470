package dev.upg.run.builtin;

import dev.upg.language.value.Value;
import dev.upg.run.effect.RemoteRequest;
import dev.upg.run.eval.NativeCall;
import dev.upg.run.eval.NativeFunction;
import dev.upg.transport.host.Repl;
import dev.upg.transport.host.ShellQuote;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** The Pegasus modules. */
final class PegasusNatives {
  /**
   * Without a terminal the admin shell prints no prompt. {@code escape_all} without an argument prints its state on stderr, and {@code version} flushes
   * stdout. Source: {@code src/shell/main.cpp} and {@code src/shell/commands} of Pegasus 1.12.3, 2.0.0, 2.4.0 and 2.5.0.
   */
  private static final Repl ADMIN_SHELL = new Repl("escape_all\nversion\n", "Pegasus Shell \\S+ \\(.*\\).*$",
      "Current escape_all: \\w+\\.$");
  /** Commands that are known neither to prompt for input nor to print one of those lines. */
  private static final Set<String> QUERIES = Set.of("app", "cluster_info", "get_meta_level", "ls", "nodes",
      "remote_command", "server_info", "server_stat");

  private PegasusNatives() {}

  static void addTo(Map<String, NativeFunction> natives) {
    NativeFunction nextNode = call -> Value.text(call.nextNode().orElse(""));
    natives.put("pegasus._ask", call -> ask(call, call.text(2), Set.of(0, 127)));
    natives.put("pegasus._next_node", nextNode);
    natives.put("pegasus._note", NoteNatives::note);
    natives.put("pegasus._first", call -> Value.text(call.first(call.text(0), call.text(1))));
    natives.put("pegasus._shell_node", call -> Value.text(call.routes().getOrDefault(call.text(0), "")));
    natives.put("pegasus._set_shell_node", call -> {
      call.routes().put(call.text(0), call.text(1));
      return Value.NOTHING;
    });
    // Only stored runs call these.
    natives.put("pegasus._query",
        call -> ask(call, "./run.sh shell --cluster " + ShellQuote.word(call.text(2)), Set.of(0)));
    natives.put("pegasus_upgrade._next_node", nextNode);
  }

  private static Value ask(NativeCall call, String command, Set<Integer> accepted) {
    var script = call.text(3);
    boolean staysOpen = script.lines().allMatch(line -> QUERIES.contains(line.split(" ", 2)[0]));
    return call.look(new RemoteRequest(call.node(0), command, Optional.empty(), Optional.of(call.text(1)), Map.of(),
        Optional.of(script), Optional.empty(), call.duration(4), accepted,
        staysOpen ? Optional.of(ADMIN_SHELL) : Optional.empty()));
  }
}
