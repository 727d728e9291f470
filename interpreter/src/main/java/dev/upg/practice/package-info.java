/**
 * What upg knows of practice clusters: {@link dev.upg.practice.PracticeDatabase}. The clusters are in the module {@code interpreter/clusters}.
 * A run meets one through SSH, an inventory file and an OpenSSH configuration, like any other cluster.
 */
package dev.upg.practice;
