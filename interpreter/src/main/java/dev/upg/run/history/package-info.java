/**
 * What a journal means. {@link dev.upg.run.history.RunState} folds its entries into one tree of places, and everything else reads that:
 * {@link dev.upg.run.history.History} for a resume, {@link dev.upg.run.history.RunRecord} for {@code upg show} and the reports, and the running
 * process for its summary. {@code interpreter/README.md} lists the invariants.
 */
package dev.upg.run.history;
