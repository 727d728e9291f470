package dev.upg.machines.http;

/** Why there is no reply. */
public final class HttpFailure extends Exception {
  private final boolean sent;
  private final boolean tlsRejected;

  HttpFailure(boolean sent, boolean tlsRejected, String message) {
    super(message);
    this.sent = sent;
    this.tlsRejected = tlsRejected;
  }

  /** Whether one side rejected the other's certificate or protocol, which waiting won't fix. */
  public boolean tlsRejected() {
    return tlsRejected;
  }

  /** Whether the request may have reached the server. */
  public boolean sent() {
    return sent;
  }
}
