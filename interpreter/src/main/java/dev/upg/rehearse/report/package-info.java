/** Shows a rehearsal: its progress, and its result as text, JSON, JUnit and HTML. */
package dev.upg.rehearse.report;
