package dev.upg.transport.openssh;

import dev.upg.transport.shell.ChannelCommand;
import dev.upg.transport.shell.Ending;
import dev.upg.transport.shell.StartedCommand;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.concurrent.CompletableFuture;

/** One channel of a connection: a command, or a way to a port. What comes is handed to it by the connection's reading thread. */
final class Channel extends ChannelCommand {
  static final int WINDOW = 2 * 1024 * 1024;
  static final int LONGEST_PACKET = 32 * 1024;
  private static final int STDERR = 1;

  private final CompletableFuture<Void> opened = new CompletableFuture<>();
  private final ChannelOutput output;

  Channel(Link link) {
    super(WINDOW / 2);
    output = new ChannelOutput(link);
  }

  CompletableFuture<Void> opened() {
    return opened;
  }

  ChannelOutput output() {
    return output;
  }

  @Override
  public StartedCommand start(String commandLine) throws IOException {
    output.run(commandLine);
    return this;
  }

  /** Closes it without waiting for the server. */
  @Override
  public void close() {
    output.cut();
    endOutput(null);
  }

  @Override
  public void send(InputStream input) throws IOException {
    try (output) {
      StartedCommand.copy(input, output);
    }
  }

  /** @return whether that was the last message */
  boolean handle(int type, ByteBuffer message) {
    switch (type) {
      case Packet.OPEN_CONFIRMATION -> confirmed(message);
      case Packet.OPEN_FAILURE ->
        opened.completeExceptionally(new Link.OpenRefused(message.getInt(), Packet.string(message)));
      case Packet.WINDOW_ADJUST -> output.addRoom(Integer.toUnsignedLong(message.getInt()));
      case Packet.DATA -> stdout().add(Packet.text(message));
      case Packet.EXTENDED_DATA -> extended(message);
      case Packet.EOF -> endOutput(null);
      case Packet.REQUEST -> requested(message);
      case Packet.FAILURE -> fail(new IOException("the server refused to run the command"));
      case Packet.CLOSE -> {
        close();
        finish(null);
      }
      default -> {
        // SUCCESS: the command was started, which its output tells, too.
      }
    }
    return type == Packet.CLOSE || type == Packet.OPEN_FAILURE;
  }

  /** The connection is gone. */
  void breakOff(IOException why) {
    opened.completeExceptionally(why);
    fail(why);
    output.forgo();
    finish(why);
  }

  private void confirmed(ByteBuffer message) {
    output.opened(message.getInt(), Integer.toUnsignedLong(message.getInt()),
        Math.min(message.getInt(), LONGEST_PACKET));
    opened.complete(null);
  }

  private void extended(ByteBuffer message) {
    int kind = message.getInt();
    var text = Packet.text(message);
    if (kind == STDERR) {
      stderr().add(text);
    } else {
      taken(text.length);
    }
  }

  private void requested(ByteBuffer message) {
    var request = Packet.string(message);
    boolean wantsReply = message.get() != 0;
    if (request.equals("exit-status")) {
      endedBy(new Ending.Exited(message.getInt()));
    } else if (request.equals("exit-signal")) {
      endedBy(new Ending.Signalled(Packet.string(message)));
    } else if (wantsReply) {
      output.decline();
    }
  }

  private void fail(IOException why) {
    ended().completeExceptionally(why);
    endOutput(why);
  }

  /** Half a window at a time, so that the other side never has to stop. */
  @Override
  protected void allow(int bytes) {
    output.allow(bytes);
  }
}
