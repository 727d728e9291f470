package dev.upg.cli;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

/** Gives each test three servers on version 1.0, and a checkout with their playbooks. */
abstract class WithUpgradedStore {
  static final String OLD = "1.0 1.0 1.0 on";

  @TempDir
  Path root;
  UpgradedStore store;
  Session session;

  @BeforeEach
  void startServers() throws IOException {
    store = new UpgradedStore(root).start("1.0", "1.0", "1.0");
    session = store.checkout(root, "");
  }
}
