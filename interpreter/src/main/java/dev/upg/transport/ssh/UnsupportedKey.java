package dev.upg.transport.ssh;

import java.io.IOException;

/** A key file of a form that upg doesn't read, whatever the passphrase. */
final class UnsupportedKey extends IOException {
  UnsupportedKey(String message) {
    super(message);
  }
}
