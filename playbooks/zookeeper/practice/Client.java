import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooKeeper;

import java.io.IOException;

/** {@code write} creates znodes and prints those that were acknowledged. {@code read} prints those that exist. */
public class Client {
  public static void main(String[] arguments) throws Exception {
    if (arguments[0].equals("write")) {
      write();
    } else {
      read();
    }
  }

  private static ZooKeeper connect() throws IOException {
    // SASL would look up the host name of each address.
    System.setProperty("zookeeper.sasl.client", "false");
    String port = ":" + System.getenv("CLIENT_PORT");
    return new ZooKeeper(System.getenv("ADDRESSES").replace(" ", port + ",") + port, 30_000, event -> {});
  }

  private static void write() throws Exception {
    ZooKeeper client = connect();
    for (long number = 0;; number++) {
      Thread.sleep(10);
      try {
        client.create("/" + number, new byte[0], ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
        System.out.println(number);
      } catch (KeeperException e) {
        if (!client.getState().isAlive()) {
          client = connect();
        }
      }
    }
  }

  private static void read() throws Exception {
    ZooKeeper client = connect();
    for (int attempt = 1;; attempt++) {
      try {
        // Requests are handled in order, so the read waits until this server has caught up with the leader.
        client.sync("/", (code, path, context) -> {}, null);
        client.getChildren("/", false).forEach(System.out::println);
        return;
      } catch (KeeperException.ConnectionLossException e) {
        if (attempt == 10) {
          throw e;
        }
      }
    }
  }
}
