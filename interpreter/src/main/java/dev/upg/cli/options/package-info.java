/** The options that commands share, and what a run stores of them. */
package dev.upg.cli.options;
