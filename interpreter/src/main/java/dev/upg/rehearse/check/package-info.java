/** The invariants: what is watched during a run, and what is compared at its end. */
package dev.upg.rehearse.check;
