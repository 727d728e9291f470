/** Stands between a run and its journal, hosts and clock, and makes a disaster happen there. */
package dev.upg.rehearse.inject;
