package dev.upg.clusters.openmldb.http;

import dev.upg.clusters.openmldb.model.Component;
import dev.upg.clusters.openmldb.model.OpenmldbModel;

/**
 * The REST interface of an apiserver: only its list of databases. The HTTP status stays 200; the code tells: -1, as OpenMLDB's sources
 * have it for what is wrong with a request. The words of the failures are in no source here.
 */
final class ApiserverPages extends Pages {
  ApiserverPages(Component component, OpenmldbModel model) {
    super(component, model, "/");
  }

  @Override
  Reply method(String name, Call call) {
    if (!name.equals("dbs")) {
      return Reply.code(-1, "unsupported url path");
    }
    return model.leader().isEmpty()
        ? Reply.code(-1, "fail to reach the nameserver")
        : Reply.ok("dbs", model.databases());
  }
}
