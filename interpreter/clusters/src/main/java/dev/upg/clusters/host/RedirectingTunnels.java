package dev.upg.clusters.host;

import java.util.Map;
import org.apache.sshd.client.future.OpenFuture;
import org.apache.sshd.common.channel.Channel;
import org.apache.sshd.common.session.Session;
import org.apache.sshd.common.util.buffer.Buffer;
import org.apache.sshd.common.util.buffer.ByteArrayBuffer;
import org.apache.sshd.common.util.threads.ThreadUtils;
import org.apache.sshd.server.forward.DirectTcpipFactory;
import org.apache.sshd.server.forward.TcpipServerChannel;

/** Opens an SSH server's tunnels, some of them to another port than the client asked for. */
final class RedirectingTunnels extends DirectTcpipFactory {
  private final Map<Integer, Integer> redirects;

  /** Later changes to {@code redirects} apply too. */
  RedirectingTunnels(Map<Integer, Integer> redirects) {
    this.redirects = redirects;
  }

  @Override
  public Channel createChannel(Session session) {
    return new TcpipServerChannel(getType(), ThreadUtils.noClose(getExecutorService())) {
      @Override
      protected OpenFuture doInit(Buffer request) {
        return super.doInit(redirected(request));
      }
    };
  }

  /** A request has the target's host and port, then the originator's. Source: RFC 4254, 7.2. */
  private Buffer redirected(Buffer request) {
    var changed = new ByteArrayBuffer();
    changed.putString(request.getString());
    int port = request.getInt();
    changed.putUInt(redirects.getOrDefault(port, port));
    changed.putString(request.getString());
    changed.putUInt(request.getUInt());
    return changed;
  }
}
