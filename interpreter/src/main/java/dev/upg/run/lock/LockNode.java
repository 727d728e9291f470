package dev.upg.run.lock;

import dev.upg.transport.host.Host;
import java.util.Optional;

/**
 * A node that keeps the cluster's lock.
 *
 * @param key the file's name: the same for whoever reaches the machine, however he calls it
 * @param folder for the lock's file; empty: the machine's own
 * @param record the name of the file beside it that says which run changed the node last
 */
public record LockNode(String name, String key, Host host, Optional<String> folder, String record) {
  /** The variable that names that folder, for hosts that only pretend to be machines of their own. */
  public static final String FOLDER = "UPG_LOCK_DIR";

  public LockNode(String name, String key, Host host, Optional<String> folder) {
    this(name, key, host, folder, key + ".last");
  }
}
