package dev.upg.clusters.model;

import java.util.Locale;

/** What a server is started as. Each database has an enum of them. */
public interface ServerRole {
  String name();

  /** As configuration files and command lines spell it. */
  default String word() {
    return name().toLowerCase(Locale.ROOT);
  }
}
