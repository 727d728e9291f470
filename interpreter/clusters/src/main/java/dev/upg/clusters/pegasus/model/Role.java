package dev.upg.clusters.pegasus.model;

import java.util.Locale;

/** What a server process is started as ({@code -app_list}). */
public enum Role {
  META, REPLICA, COLLECTOR;

  public String word() {
    return name().toLowerCase(Locale.ROOT);
  }
}
