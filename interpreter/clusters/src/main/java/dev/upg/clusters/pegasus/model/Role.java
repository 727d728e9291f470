package dev.upg.clusters.pegasus.model;

import dev.upg.clusters.model.ServerRole;

/** What a server process is started as ({@code -app_list}). */
public enum Role implements ServerRole {
  META, REPLICA, COLLECTOR
}
