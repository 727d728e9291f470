/** Finds the points of a run where something can go wrong, and lists the disasters for them in a useful order. */
package dev.upg.rehearse.plan;
