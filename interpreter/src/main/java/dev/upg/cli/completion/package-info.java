/** Completion scripts for bash, zsh and fish. */
package dev.upg.cli.completion;
