/**
 * Practice clusters of real servers, described by a directory with {@code cluster.yml} and scripts ({@code playbooks/docs/practice-clusters.md}). Nothing here
 * knows a database. Entry: {@link dev.upg.clusters.folder.FolderReader}.
 */
package dev.upg.clusters.folder;
