package dev.upg.clusters.openmldb.model;

import java.util.Locale;

/** Of an operation. */
public enum OpStatus {
  INITED, DOING, DONE, FAILED, CANCELED;

  /** {@code kDone}. */
  public String word() {
    return "k" + name().charAt(0) + name().substring(1).toLowerCase(Locale.ROOT);
  }

  public boolean isOpen() {
    return this == INITED || this == DOING;
  }
}
