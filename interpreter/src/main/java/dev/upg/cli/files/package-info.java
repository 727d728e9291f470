/** Finds, reads and writes the files that a command line names: playbooks, settings and modules. */
package dev.upg.cli.files;
