package dev.upg.transport.ssh;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.function.Consumer;
import net.schmizz.sshj.DefaultConfig;
import net.schmizz.sshj.common.Message;
import net.schmizz.sshj.common.SSHPacket;
import net.schmizz.sshj.connection.Connection;
import net.schmizz.sshj.connection.ConnectionException;
import net.schmizz.sshj.connection.channel.Channel;
import net.schmizz.sshj.transport.Transport;
import org.junit.jupiter.api.Test;

class ExecChannelTest {
  @Test
  void aConnectionThatBreaksWhileAChannelIsMadeIsToldWhenItIsOpened() {
    var channel = new ExecChannel(
        connection(made -> made.notifyError(new ConnectionException("the connection is gone"))));
    assertEquals("the connection is gone", assertThrows(ConnectionException.class, channel::open).getMessage());
  }

  @Test
  void aConnectionCanBeClosedWhileTheServerConfirmsACommand() throws InterruptedException, ExecutionException {
    var channel = new ExecChannel(connection(_ -> {}));
    var commands = new FutureTask<Void>(() -> {
      for (int i = 0; i < 20_000; i++) {
        channel.command().start("true");
        channel.handle(Message.CHANNEL_SUCCESS, new SSHPacket());
      }
      return null;
    });
    Thread.ofPlatform().start(commands);
    var closed = new ConnectionException("disconnected");
    while (!commands.isDone()) {
      assertDoesNotThrow(() -> channel.notifyError(closed));
    }
    commands.get();
  }

  private static Connection connection(Consumer<Channel> attached) {
    var transport = proxy(Transport.class, (self, method, arguments) -> switch (method.getName()) {
      case "getConfig" -> new DefaultConfig();
      case "write" -> 1L;
      default -> null;
    });
    return proxy(Connection.class, (self, method, arguments) -> switch (method.getName()) {
      case "getTransport" -> transport;
      case "nextID", "getTimeoutMs" -> 1;
      case "getMaxPacketSize" -> 32 * 1024;
      case "getWindowSize" -> 2L * 1024 * 1024;
      case "attach" -> {
        attached.accept((Channel) arguments[0]);
        yield null;
      }
      default -> null;
    });
  }

  private static <T> T proxy(Class<T> type, InvocationHandler answers) {
    return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[]{type}, answers));
  }
}
