/**
 * Scripts of practice hosts that ask the cluster's model: how a request comes from a shell and is answered, and the processes
 * behind it. Used by every database's practice cluster. Of upg it imports only the clock.
 */
package dev.upg.clusters.script;
