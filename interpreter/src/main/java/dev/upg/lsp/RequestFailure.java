package dev.upg.lsp;

import org.eclipse.lsp4j.jsonrpc.ResponseErrorException;
import org.eclipse.lsp4j.jsonrpc.messages.ResponseError;
import org.eclipse.lsp4j.jsonrpc.messages.ResponseErrorCode;

/** A request that can't be fulfilled. The editor shows the message. */
final class RequestFailure extends ResponseErrorException {
  RequestFailure(String message) {
    super(new ResponseError(ResponseErrorCode.RequestFailed, message, null));
  }
}
