package dev.upg.clusters.openmldb.http;

import com.fasterxml.jackson.core.JsonProcessingException;
import dev.upg.clusters.openmldb.model.Component;
import dev.upg.clusters.openmldb.model.OpenmldbModel;
import dev.upg.clusters.openmldb.model.Refused;
import dev.upg.clusters.openmldb.model.Role;
import java.time.Instant;

/** The pages of one component. */
abstract class Pages {
  final Component component;
  final OpenmldbModel model;
  /** What the paths of its calls begin with: {@code /NameServer/}. */
  final String service;

  Pages(Component component, OpenmldbModel model, String service) {
    this.component = component;
    this.model = model;
    this.service = service;
  }

  static Pages of(Component component, OpenmldbModel model) {
    return switch (component.role()) {
      case NAMESERVER -> new NameserverPages(component, model);
      case TABLET -> new TabletPages(component, model);
      case APISERVER -> new ApiserverPages(component, model);
      case TASKMANAGER -> new TaskmanagerPages(component, model);
    };
  }

  Reply answer(Call call, Instant now) {
    synchronized (model) {
      model.advanceTo(now);
      if (!component.serves()) {
        return Reply.CUT;
      }
      try {
        return page(call);
      } catch (Refused e) {
        return Reply.code(e.code(), e.getMessage());
      } catch (JsonProcessingException e) {
        return Reply.failed(400, "[" + component.endpoint() + "][E1003]Fail to parse http body as json: "
            + e.getOriginalMessage());
      }
    }
  }

  /** The pages of every brpc server in C++; calls have names that begin with a capital. */
  Reply page(Call call) throws Refused, JsonProcessingException {
    return switch (call.path()) {
      case "/health" -> Reply.text("OK");
      case "/version" -> Reply.text(component.version().toString());
      default -> {
        if (!call.path().startsWith(service)) {
          yield unknown(call.path());
        }
        // Since 0.9 calls without an Authorization header are cut off; what it says doesn't matter.
        if (!call.authorized() && component.role() != Role.APISERVER && component.version().isAtLeast("0.9.0")) {
          yield Reply.CUT;
        }
        yield method(call.path().substring(service.length()), call);
      }
    };
  }

  abstract Reply method(String name, Call call) throws Refused, JsonProcessingException;

  Reply unknown(String path) {
    return Reply.failed(404, "[" + component.endpoint() + "][E1002]Fail to find method on `" + path + "'");
  }
}
