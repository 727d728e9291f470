/**
 * SSH hosts on loopback for any practice cluster: in-process servers that run commands in a real shell, each in a folder of
 * its own. Entry: {@link dev.upg.clusters.host.SshHosts}.
 */
package dev.upg.clusters.host;
