package dev.upg.clusters.openmldb.model;

import dev.upg.clusters.model.ServerRole;

/** What a component of the cluster is, in OpenMLDB's words. */
public enum Role implements ServerRole {
  NAMESERVER, TABLET, APISERVER, TASKMANAGER
}
