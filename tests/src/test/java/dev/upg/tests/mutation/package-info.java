/** Measures how many mistakes lint and rehearsal find, by making them in the ready-made playbooks. */
package dev.upg.tests.mutation;
