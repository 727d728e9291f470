package dev.upg.clusters.pegasus.shell;

import dev.upg.clusters.pegasus.model.MetaServer;
import dev.upg.clusters.pegasus.model.PegasusModel;
import dev.upg.clusters.pegasus.model.ReplicaServer;
import java.util.List;
import java.util.Optional;
import org.apache.commons.lang3.StringUtils;
import tools.jackson.databind.node.JsonNodeFactory;

/**
 * The HTTP pages of a running meta server. As seen on 2.4.0 and 2.5.0, a standby doesn't redirect: it lists nothing, and dies of {@code /meta/cluster}.
 * Earlier releases are assumed to do the same. Later ones redirect, since Pegasus pull request 1816. The caller holds the model's monitor.
 */
public record MetaPages(PegasusModel model, MetaServer server) {
  private static final String MIN_LIVE = "min_live_node_count_for_unfreeze";

  /** A response; only a redirect has a {@code location}. */
  public record Page(int status, String body, Optional<String> location) {
    Page(int status, String body) {
      this(status, body, Optional.empty());
    }
  }

  /** Returns the response to a request for a path with its query, or nothing if the server dies of it. */
  public Optional<Page> get(String target) {
    var path = "/" + String.join("/", StringUtils.split(StringUtils.substringBefore(target, "?"), '/'));
    var name = StringUtils.substringBefore(StringUtils.substringAfter(target, "name="), "&");
    if (path.equals("/config") && !server.version().isBefore(2, 2)) {
      return Optional.of(flag(name));
    }
    if (path.equals("/version")) {
      return Optional.of(new Page(200, "{\"Version\":\"%s\",\"GitCommit\":\"%s\"}\n"
          .formatted(server.version().number(), server.version().commit())));
    }
    if (!path.startsWith("/meta/")) {
      return Optional.of(notFound(path));
    }
    if (model.leader().filter(leader -> leader.server().name().equals(server.name())).isPresent()) {
      return Optional.of(ofLeader(path));
    }
    return server.version().speaksJson() ? Optional.of(redirect(target)) : ofStandby(path, name);
  }

  private Page flag(String name) {
    if (!name.equals(MIN_LIVE) || server.version().isBefore(2, 4)) {
      return new Page(200, "ERR_OBJECT_NOT_FOUND: " + name + " is not found");
    }
    return new Page(200, JsonNodeFactory.instance.objectNode().put("name", name).put("section", "meta_server")
        .put("value", String.valueOf(server.minLiveNodes())) + "\n");
  }

  private Page ofLeader(String path) {
    return switch (path) {
      case "/meta/nodes" -> nodes(model.knownReplicaServers());
      case "/meta/cluster" -> cluster();
      default -> notFound(path);
    };
  }

  private static Optional<Page> ofStandby(String path, String name) {
    return switch (path) {
      case "/meta/cluster" -> Optional.empty();
      case "/meta/nodes" -> Optional.of(nodes(List.of()));
      case "/meta/apps" ->
        Optional.of(new Page(200, "{\"general_info\":{},\"summary\":{\"total_app_count\":\"0\"}}\n"));
      case "/meta/app" -> Optional.of(new Page(404, "table not found: \"" + name + "\""));
      default -> Optional.of(notFound(path));
    };
  }

  private Page redirect(String target) {
    return new Page(307, "", model.leader().map(leader -> "http://" + leader.server().address() + target));
  }

  private Page cluster() {
    var metas = model.cluster().metas().stream().map(meta -> meta.address().toString()).toList();
    return new Page(200, JsonNodeFactory.instance.objectNode().put("meta_servers", String.join(",", metas))
        .put("primary_meta_server", server.address().toString()) + "\n");
  }

  private static Page nodes(List<ReplicaServer> servers) {
    var page = JsonNodeFactory.instance.objectNode();
    var details = page.putObject("details");
    for (var one : servers) {
      var address = one.address().toString();
      details.putObject(address).put("address", address).put("status", one.alive() ? "ALIVE" : "UNALIVE");
    }
    long alive = servers.stream().filter(ReplicaServer::alive).count();
    page.putObject("summary").put("total_node_count", String.valueOf(servers.size()))
        .put("alive_node_count", String.valueOf(alive))
        .put("unalive_node_count", String.valueOf(servers.size() - alive));
    return new Page(200, page + "\n");
  }

  private static Page notFound(String path) {
    return new Page(404, "service not found for \"" + path.substring(1) + "\"");
  }
}
