package dev.upg.clusters.dolphindb.wire;

import dev.upg.clusters.dolphindb.wire.Node.Refused;
import dev.upg.clusters.port.TcpPort;
import java.io.BufferedInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.OutputStream;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** One client's connection: frames in, answers out, until the client goes. */
public final class Session {
  private static final String ID = "1094852619";
  private static final int MOST = 1 << 20;
  /** Generated before the first port opens. On a busy machine that can take seconds, which must not count against a login's timeout. */
  private static final LoginKey KEY = new LoginKey();

  private final DataInputStream in;
  private final OutputStream out;
  private final Node node;
  private Optional<String> user = Optional.empty();

  private Session(Socket connection, Node node) throws IOException {
    this.in = new DataInputStream(new BufferedInputStream(connection.getInputStream()));
    this.out = connection.getOutputStream();
    this.node = node;
  }

  /** Opens the port of a node, with a session for each connection. */
  public static TcpPort listen(int port, Node node) throws IOException {
    return new TcpPort(port, connection -> new Session(connection, node).serve());
  }

  private void serve() throws IOException, InterruptedException {
    for (var header = line(); !header.isEmpty(); header = line()) {
      // API SID LENGTH / FLAGS
      var words = header.split(" ");
      if (!words[0].startsWith("API") || words.length < 3) {
        throw new IOException("not DolphinDB's protocol: " + header);
      }
      var body = new byte[Math.min(MOST, Integer.parseInt(words[2]))];
      in.readFully(body);
      answer(new String(body, StandardCharsets.UTF_8));
      out.flush();
    }
  }

  private void answer(String body) throws IOException, InterruptedException {
    var newline = body.indexOf('\n');
    try {
      switch (body.substring(0, Math.max(0, newline))) {
        case "connect" -> value(Optional.empty());
        case "script" -> {
          // As with enableClientAuth=true: a guest can only call functions.
          if (user.isEmpty()) {
            throw new Refused(
                "Login is required for script execution with client authentication enabled. RefId: S04009");
          }
          value(node.run(body.substring(newline + 1), user));
        }
        case "function" -> function(body.split("\n"));
        default -> throw new Refused("Not supported by the practice cluster: " + body.lines().findFirst().orElse(""));
      }
    } catch (Refused e) {
      out.write((ID + " 0 1\n" + e.getMessage() + "\n").getBytes(StandardCharsets.UTF_8));
    }
  }

  /** {@code function}, name, number of arguments, byte order. */
  private void function(String[] words) throws IOException, Refused, InterruptedException {
    var arguments = new ArrayList<Object>();
    for (int i = 0; i < Integer.parseInt(words[2]); i++) {
      arguments.add(scalar());
    }
    switch (words[1]) {
      case "getDynamicPublicKey" -> value(Optional.of(KEY.publicPem()));
      case "login" -> login(arguments);
      case "isNodeInitialized", "version" -> value(node.run(words[1] + "()", user));
      default -> throw new Refused("Can't recognize function name " + words[1]);
    }
  }

  /** {@code login(user, password[, encrypted])}. */
  private void login(List<Object> arguments) throws IOException, Refused {
    boolean encrypted = arguments.size() > 2 && (Boolean) arguments.get(2);
    var name = encrypted ? KEY.decrypted(arguments.get(0).toString()) : arguments.get(0).toString();
    var password = encrypted ? KEY.decrypted(arguments.get(1).toString()) : arguments.get(1).toString();
    if (!node.knows(name, password)) {
      throw new Refused("The user name or password is incorrect.");
    }
    user = Optional.of(name);
    value(Optional.empty());
  }

  private void value(Optional<Object> value) throws IOException {
    out.write((ID + (value.isPresent() ? " 1 1\nOK\n" : " 0 1\nOK\n")).getBytes(StandardCharsets.US_ASCII));
    if (value.isPresent()) {
      out.write(ObjectWriter.bytes(value.get()));
    }
  }

  /** Of the scalars that logins send: texts and truth values. */
  private Object scalar() throws IOException {
    int type = in.readUnsignedByte();
    int form = in.readUnsignedByte();
    if (form == 0 && type == Table.Type.STRING.number()) {
      return until(0);
    }
    if (form == 0 && type == Table.Type.BOOL.number()) {
      return in.readByte() == 1;
    }
    throw new IOException("an argument of type " + type + ", form " + form + " isn't read here");
  }

  /** Empty at the end of the stream. */
  private String line() throws IOException {
    try {
      return until('\n');
    } catch (EOFException e) {
      return "";
    }
  }

  private String until(int end) throws IOException {
    var bytes = new ByteArrayOutputStream();
    for (int one = in.readByte(); one != end; one = in.readByte()) {
      bytes.write(one);
    }
    return bytes.toString(StandardCharsets.UTF_8);
  }
}
