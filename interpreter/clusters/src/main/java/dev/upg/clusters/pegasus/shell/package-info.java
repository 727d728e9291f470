/**
 * The admin shell and the remote commands of Pegasus 1.12 to master, over the model. Entry:
 * {@link dev.upg.clusters.pegasus.shell.AdminShell}.
 */
package dev.upg.clusters.pegasus.shell;
