/** Runs the trials of a rehearsal, and plays the operator in each. Entry: {@link dev.upg.rehearse.engine.Rehearser}. */
package dev.upg.rehearse.engine;
