/** The port to machines: what can be executed and how it can go wrong. */
package dev.upg.transport.host;
