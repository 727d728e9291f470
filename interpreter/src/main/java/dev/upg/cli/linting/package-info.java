/** Runs lint for a project: its settings, shellcheck, fixes and results. */
package dev.upg.cli.linting;
