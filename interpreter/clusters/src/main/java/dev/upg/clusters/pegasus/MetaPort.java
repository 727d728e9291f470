package dev.upg.clusters.pegasus;

import dev.upg.clusters.pegasus.model.MetaServer;
import dev.upg.clusters.pegasus.model.PegasusModel;
import dev.upg.clusters.pegasus.shell.MetaPages;
import dev.upg.clusters.port.TcpPort;
import dev.upg.clusters.script.ScriptServer;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import org.apache.commons.lang3.StringUtils;

/** Serves a meta server's HTTP requests. A server that is down, or dies of the request, closes the connection without a response. */
record MetaPort(PegasusModel model, MetaServer server, ScriptServer processes) implements TcpPort.Service {
  @Override
  public void serve(Socket connection) throws IOException {
    var input = new BufferedReader(new InputStreamReader(connection.getInputStream(), StandardCharsets.UTF_8));
    var request = StringUtils.split(StringUtils.defaultString(input.readLine()));
    // Closing a socket with unread headers would reset the connection.
    var header = input.readLine();
    while (StringUtils.isNotEmpty(header)) {
      header = input.readLine();
    }
    if (request.length < 2) {
      return;
    }
    var page = processes.read(() -> respond(request[0], request[1]));
    if (page.isPresent()) {
      connection.getOutputStream().write(text(page.get()).getBytes(StandardCharsets.UTF_8));
    }
  }

  private Optional<MetaPages.Page> respond(String method, String target) {
    if (!server.running()) {
      return Optional.empty();
    }
    var page = new MetaPages(model, server).get(target);
    if (page.isEmpty()) {
      model.harmed(method + " " + target + " has crashed the standby meta server " + server.name());
      processes.table().kill(server.name());
    }
    return page;
  }

  private static String text(MetaPages.Page page) {
    return "HTTP/1.1 " + page.status() + " \r\nContent-Type: text/plain\r\nConnection: close\r\n"
        + page.location().map(url -> "Location: " + url + "\r\n").orElse("") + "Content-Length: "
        + page.body().getBytes(StandardCharsets.UTF_8).length + "\r\n\r\n" + page.body();
  }
}
