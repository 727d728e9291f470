/** The ways to run a command on a node or to reach its ports. */
package dev.upg.transport;
