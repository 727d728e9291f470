/** One class for each subcommand, and the pages that they print. */
package dev.upg.cli.commands;
