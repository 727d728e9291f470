/** Reads certificates and keys for TLS clients. Entry: {@link dev.upg.machines.tls.PemFiles}. */
package dev.upg.machines.tls;
