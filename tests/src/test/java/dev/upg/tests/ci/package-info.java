/** What CI services call, called as they would call it, and the scripts and linters of upg's own CI. */
package dev.upg.tests.ci;
