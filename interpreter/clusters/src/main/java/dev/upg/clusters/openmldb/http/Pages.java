package dev.upg.clusters.openmldb.http;

import dev.upg.clusters.openmldb.model.Component;
import dev.upg.clusters.openmldb.model.OpenmldbModel;
import dev.upg.clusters.openmldb.model.Refused;
import dev.upg.clusters.openmldb.model.Role;
import tools.jackson.core.JacksonException;

/** The pages of one component. */
abstract class Pages {
  final Component component;
  final Cluster cluster;
  final OpenmldbModel model;
  /** The path of its calls: {@code /NameServer/}. */
  final String service;

  Pages(Component component, Cluster cluster, String service) {
    this.component = component;
    this.cluster = cluster;
    this.model = cluster.model();
    this.service = service;
  }

  static Pages of(Component component, Cluster cluster) {
    return switch (component.role()) {
      case NAMESERVER -> new NameserverPages(component, cluster);
      case TABLET -> new TabletPages(component, cluster);
      case APISERVER -> new ApiserverPages(component, cluster);
      case TASKMANAGER -> new TaskmanagerPages(component, cluster);
    };
  }

  /** Waits for as long as this request takes. */
  void delay(Call call) throws InterruptedException {
    cluster.clock().sleepAtWork(model.queue().load().latency(call.path()));
  }

  Reply answer(Call call) {
    synchronized (model) {
      model.advanceTo(cluster.clock().now());
      if (!component.serves()) {
        return Reply.CUT;
      }
      try {
        return page(call);
      } catch (Refused e) {
        return Reply.code(e.code(), e.getMessage());
      } catch (JacksonException e) {
        return Reply.failed(400, "[" + component.endpoint() + "][E1003]Fail to parse http body as json: "
            + e.getOriginalMessage());
      }
    }
  }

  /** The pages of every brpc server in C++; calls have names that begin with a capital. */
  Reply page(Call call) throws Refused {
    return switch (call.path()) {
      case "/health" -> Reply.text("OK");
      case "/version" -> Reply.text(component.version().toString());
      case "/status" -> status(call);
      default -> {
        if (!call.path().startsWith(service)) {
          yield unknown(call.path());
        }
        // Since 0.9, all but apiservers cut off calls without an Authorization header; what it says doesn't matter.
        if (!call.authorized() && component.role() != Role.APISERVER && component.version().isAtLeast("0.9.0")) {
          yield Reply.CUT;
        }
        yield method(call.path().substring(service.length()), call);
      }
    };
  }

  abstract Reply method(String name, Call call) throws Refused;

  Reply unknown(String path) {
    return Reply.failed(404, "[" + component.endpoint() + "][E1002]Fail to find method on `" + path + "'");
  }

  /** Text for curl and for a client that doesn't name itself, HTML for any other. */
  private Reply status(Call call) {
    var text = "version: " + component.version() + "\nnon_service_error: 0\nconnection_count: 1\n"
        + "max_concurrency: unlimited\nconcurrency: 1\n";
    boolean plain = call.agent().isEmpty() || call.agent().startsWith("curl") || call.query().contains("console=1");
    return plain
        ? Reply.text(text)
        : Reply.html("<!DOCTYPE html><html><head></head><body>" + text.replace("\n", "<br>\n") + "</body></html>\n");
  }
}
