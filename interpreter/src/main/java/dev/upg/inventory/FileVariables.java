package dev.upg.inventory;

import java.util.ArrayList;
import java.util.List;

/**
 * What files say of a group or host, weaker ones first.
 *
 * @param closed encrypted files that no password at hand opens
 */
record FileVariables(List<Setting> settings, List<VaultFile> closed) {
  FileVariables() {
    this(new ArrayList<>(), new ArrayList<>());
  }

  /** Stronger than what is there. */
  void add(FileVariables more) {
    settings.addAll(more.settings);
    closed.addAll(more.closed);
  }
}
