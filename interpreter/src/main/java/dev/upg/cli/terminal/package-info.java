/** The process's streams, keyboard, signals and exit status, and the prompts that read from them. */
package dev.upg.cli.terminal;
