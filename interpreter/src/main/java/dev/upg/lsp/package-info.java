/**
 * The language server. {@code Server} and {@code Requests} speak the protocol, {@code Workspace} holds a {@code Document} for each open
 * file, and each feature is a class that reads documents. Diagnostics come from {@code upg lint} itself, through {@code Tools}.
 */
package dev.upg.lsp;
