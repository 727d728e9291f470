/**
 * Rehearses a playbook: runs it once undisturbed on a practice cluster, then once for each disaster, and checks the invariants. This package has the
 * request and the results. Entry: {@code dev.upg.rehearse.engine.Rehearser}.
 */
package dev.upg.rehearse;
