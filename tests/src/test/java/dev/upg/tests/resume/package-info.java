/**
 * Runs generated playbooks through disasters, resumes and aborts, and checks what arrives at the nodes.
 *
 * <p>{@link dev.upg.tests.resume.Playbooks} and {@link dev.upg.tests.resume.Stories} generate a scenario, {@link dev.upg.tests.resume.Trial} plays
 * it on a {@link dev.upg.tests.resume.Cluster}, and {@link dev.upg.tests.resume.Oracle} judges it. Only {@code Upg}, {@code MemoryStore},
 * {@code ScriptedHost} and {@code SuspendingClock} use classes of the product.
 */
package dev.upg.tests.resume;
