/** Runs commands on this machine, without SSH, by the same rules as over SSH. Entry: {@link dev.upg.transport.local.LocalHost}. {@link
 * dev.upg.transport.local.Relay} makes a port of this machine of any connection. */
package dev.upg.transport.local;
