/** Reads certificates and keys for TLS clients. Entry: {@link dev.upg.transport.tls.PemFiles}. */
package dev.upg.transport.tls;
