package dev.upg.transport.ssh;

import dev.upg.transport.shell.ChannelCommand;
import dev.upg.transport.shell.Ending;
import dev.upg.transport.shell.StartedCommand;
import dev.upg.transport.shell.Streams;
import java.io.IOException;
import java.io.InputStream;
import net.schmizz.concurrent.Event;
import net.schmizz.sshj.common.Buffer;
import net.schmizz.sshj.common.Message;
import net.schmizz.sshj.common.SSHException;
import net.schmizz.sshj.common.SSHPacket;
import net.schmizz.sshj.connection.Connection;
import net.schmizz.sshj.connection.ConnectionException;
import net.schmizz.sshj.connection.channel.ChannelInputStream;
import net.schmizz.sshj.connection.channel.direct.SessionChannel;
import net.schmizz.sshj.transport.TransportException;

/**
 * A session channel that doesn't wait for the server to confirm the command, which saves a round trip, and that tells
 * when it is over and how: sshj's own forgets the names of signals that it doesn't know.
 */
final class ExecChannel extends SessionChannel {
  private static final int LONGEST_PIECE = 32 * 1024;

  private final Object room = new Object();
  private final Command command = new Command();
  private volatile SSHException error;

  ExecChannel(Connection connection) {
    super(connection);
  }

  /** Set when the server has answered the request to open it. */
  Event<ConnectionException> opened() {
    return openEvent;
  }

  ChannelCommand command() {
    return command;
  }

  /**
   * Waits, for as long as it takes, until the server takes more of stdin.
   *
   * @return how many bytes may be sent at once, at least one
   * @throws IOException when the channel is closed before
   */
  private int awaitRoom() throws IOException {
    synchronized (room) {
      while (isOpen() && getRemoteWinSize() <= 0) {
        Streams.await(room, "sending input to the command");
      }
    }
    if (!isOpen()) {
      throw new IOException("the command closed its input");
    }
    return (int) Math.min(getRemoteWinSize(), getRemoteMaxPacketSize());
  }

  @Override
  public void handle(Message message, SSHPacket packet) throws SSHException {
    switch (message) {
      case CHANNEL_SUCCESS -> {
        // The answer to `Command.start`, which sshj doesn't expect.
      }
      case CHANNEL_FAILURE -> {
        command.ended().completeExceptionally(new IOException("the server refused to run the command"));
        eofInputStreams();
      }
      case CHANNEL_WINDOW_ADJUST -> {
        super.handle(message, packet);
        roomMayHaveChanged();
      }
      default -> super.handle(message, packet);
    }
  }

  /**
   * Both streams share one window. sshj's streams each give all of it back for what they alone were read, so that one fills up while the
   * other one is read, and the connection ends ("Attempted overflow", "Window consumed to below 0").
   */
  @Override
  protected void receiveInto(ChannelInputStream stream, SSHPacket packet) throws SSHException {
    try {
      var bytes = packet.readBytes();
      lwin.consume(bytes.length);
      (stream == getErrorStream() ? command.stderr() : command.stdout()).add(bytes);
    } catch (Buffer.BufferException e) {
      throw new ConnectionException(e);
    }
  }

  @Override
  public void handleRequest(String request, SSHPacket packet) throws ConnectionException, TransportException {
    if (request.equals("exit-signal")) {
      try {
        command.endedBy(new Ending.Signalled(packet.readString()));
      } catch (Buffer.BufferException e) {
        throw new ConnectionException(e);
      }
    } else {
      super.handleRequest(request, packet);
      if (request.equals("exit-status")) {
        command.endedBy(new Ending.Exited(getExitStatus()));
      }
    }
  }

  @Override
  public void notifyError(SSHException failure) {
    error = failure;
    // The connection knows a channel before its constructor is done, and may break right then: opening it tells that.
    if (command != null) {
      command.endOutput(failure);
    }
    super.notifyError(failure);
  }

  @Override
  protected void eofInputStreams() {
    super.eofInputStreams();
    if (command != null) {
      command.endOutput(null);
    }
  }

  @Override
  protected void finishOff() {
    super.finishOff();
    if (command != null) {
      roomMayHaveChanged();
      command.finish(error);
    }
  }

  private void roomMayHaveChanged() {
    synchronized (room) {
      room.notifyAll();
    }
  }

  private final class Command extends ChannelCommand {
    Command() {
      super((int) (lwin.getSize() / 4));
    }

    /**
     * Sends the request of RFC 4254, section 6.5. sshj's {@code sendChannelRequest} would add it to a list that a disconnect reads
     * without the lock (AbstractChannel.notifyError in 0.50), so closing the connection could throw.
     */
    @Override
    public StartedCommand start(String commandLine) throws TransportException {
      trans.write(newBuffer(Message.CHANNEL_REQUEST).putString("exec").putBoolean(true).putString(commandLine));
      return this;
    }

    /**
     * In pieces that the server has room for: sshj's stream drops what there is no room for when it is closed, gives up its
     * wait for room after some time, and meanwhile stops the whole connection should the command end.
     */
    @Override
    public void send(InputStream input) throws IOException {
      var stdin = getOutputStream();
      var piece = new byte[LONGEST_PIECE];
      for (int read; (read = input.read(piece)) >= 0;) {
        for (int sent = 0; sent < read;) {
          int part = Math.min(awaitRoom(), read - sent);
          stdin.write(piece, sent, part);
          stdin.flush();
          sent += part;
        }
      }
      stdin.close();
    }

    @Override
    protected void allow(int bytes) {
      // Before the server knows, since its answer may be here sooner than this thread is back.
      lwin.expand(bytes);
      if (isOpen()) {
        try {
          trans.write(newBuffer(Message.CHANNEL_WINDOW_ADJUST).putUInt32(bytes));
        } catch (TransportException e) {
          endOutput(e);
        }
      }
    }

    /** Unlike the channel's own, doesn't wait for the server. */
    @Override
    public void close() {
      if (isOpen()) {
        try {
          sendClose();
        } catch (TransportException e) {
          // The connection is gone, and the channel with it.
        }
        roomMayHaveChanged();
      }
    }
  }
}
