package dev.upg.clusters.pegasus.shell;

import dev.upg.clusters.pegasus.model.Address;
import dev.upg.clusters.pegasus.model.ReplicaServer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** {@code remote_command} and the commands that are one: {@code server_info}, {@code server_stat}, {@code flush_log}. */
final class RemoteCommand extends ShellCommand {
  private static final Duration CALL_TIMEOUT = Duration.ofSeconds(5);

  private final String fixed;

  /** @param fixed the command that is always sent; empty: the one given */
  RemoteCommand(String name, String fixed, String... usage) {
    super(name, List.of("t=node_type:", "l=node_list:", "r=resolve_ip"), usage);
    this.fixed = fixed;
  }

  private record Call(String role, Address node) {}

  @Override
  boolean run(Options options, MetaLink metas, Console console) throws InterruptedException {
    var type = options.has('t') ? options.value('t') : "all";
    if (options.has('t') && options.has('l')) {
      console.errorLine("can not specify both node_type and node_list");
      return false;
    }
    if (!Set.of("all", "meta-server", "replica-server").contains(type)) {
      console.errorLine("invalid type, should be: all | meta-server | replica-server");
      return false;
    }
    if (fixed.isEmpty() && options.operands().isEmpty()) {
      console.errorLine("command not specified");
      return false;
    }
    var calls = new ArrayList<Call>();
    if (options.has('l') ? named(options, calls, metas, console) : byType(type, calls, metas, console)) {
      send(calls, options, metas, console);
    }
    return true;
  }

  /** Later shells print such errors in colour, and their exact form isn't known: here they have the words of the earlier ones. */
  private static boolean named(Options options, List<Call> calls, MetaLink metas, Console console) {
    for (var text : Arrays.stream(options.value('l').split(",")).filter(part -> !part.isEmpty()).toList()) {
      var address = Names.read(text, metas.shell());
      if (address.isEmpty()) {
        console.errorLine("parse " + text + " as a ip:port node failed");
        return false;
      }
      calls.add(new Call("user-specified", address.get()));
    }
    return true;
  }

  private static boolean byType(String type, List<Call> calls, MetaLink metas, Console console)
      throws InterruptedException {
    if (!type.equals("replica-server")) {
      metas.addresses().forEach(node -> calls.add(new Call("meta-server", node)));
    }
    if (type.equals("meta-server")) {
      return true;
    }
    var alive = metas.ask(Query.LIST,
        leader -> metas.model().cluster().replicas().stream().filter(ReplicaServer::alive).map(ReplicaServer::address)
            .map(node -> new Call("replica-server", node)).toList());
    if (alive.isEmpty()) {
      console.errorLine("ERROR: list node failed: " + metas.error(Query.LIST));
      return false;
    }
    calls.addAll(alive.get());
    return true;
  }

  /** Up to 2.5 it prints a line for each call, all of it to stderr; later one document to stdout. */
  private void send(List<Call> calls, Options options, MetaLink metas, Console console) throws InterruptedException {
    var command = fixed.isEmpty() ? options.operands() : List.of(fixed);
    var json = metas.shell().speaksJson();
    var statistics = json && name.equals("server_stat");
    var arguments = command.subList(1, command.size());
    var endpoint = new RemoteEndpoint(metas.model());
    var lines = new StringBuilder();
    var details = new TreeMap<String, Object>();
    var failed = 0;
    var timedOut = false;
    for (var call : calls) {
      var shown = metas.shown(call.node(), options);
      metas.catchUp();
      var reply = statistics
          ? endpoint.statistics(call.node())
          : endpoint.call(call.node(), command.getFirst(), arguments);
      failed += reply.answered() ? 0 : 1;
      timedOut |= reply.timedOut();
      if (json) {
        details.put(shown, new TreeMap<>(
            Map.of("acked", reply.answered(), "message", ReplyJson.value(reply.text()), "role", call.role())));
      } else {
        lines.append("CALL [" + call.role() + "] [" + shown + "] " + (reply.answered() ? "succeed: " : "failed: ")
            + reply.text() + "\n");
      }
    }
    if (timedOut) {
      metas.sleep(CALL_TIMEOUT);
    }
    if (json) {
      var sent = (statistics ? name : command.getFirst()) + " " + String.join(" ", arguments);
      console.line(ReplyJson.print(new TreeMap<>(
          Map.of("command", sent, "details", details, "failed_count", failed, "succeed_count",
              calls.size() - failed))));
    } else {
      console.error(
          "COMMAND: " + String.join(" ", command) + "\n\n" + lines + "\nSucceed count: " + (calls.size() - failed)
              + "\nFailed count: " + failed + "\n");
    }
  }
}
