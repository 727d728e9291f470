/**
 * A Pegasus cluster as its meta leader sees it: tables, replicas, proposals, failure detection. Pure: no thread, no file,
 * no clock; {@link dev.upg.clusters.pegasus.model.PegasusModel#advanceTo} moves its time.
 */
package dev.upg.clusters.pegasus.model;
