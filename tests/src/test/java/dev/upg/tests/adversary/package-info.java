/**
 * Runs the real {@code rolling} library and the engine against a cluster that changes between any two requests.
 *
 * <p>{@code Stories} lists what can happen, {@code Trial} plays one {@code Story} on a {@code Cluster} in virtual time, and {@code Oracle} judges
 * what arrives there. It never reads the journal.
 */
package dev.upg.tests.adversary;
