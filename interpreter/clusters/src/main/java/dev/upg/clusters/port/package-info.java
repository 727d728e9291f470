/** Ports on loopback that any practice cluster needs. */
package dev.upg.clusters.port;
