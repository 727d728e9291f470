package dev.upg.clusters.openmldb.model;

import java.util.Locale;

/** What a component of the cluster is, in OpenMLDB's words. */
public enum Role {
  NAMESERVER, TABLET, APISERVER, TASKMANAGER;

  public String word() {
    return name().toLowerCase(Locale.ROOT);
  }
}
