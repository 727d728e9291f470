package dev.upg.lsp;

import org.eclipse.lsp4j.jsonrpc.ResponseErrorException;
import org.eclipse.lsp4j.jsonrpc.messages.ResponseError;
import org.eclipse.lsp4j.jsonrpc.messages.ResponseErrorCode;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Supplier;

/** Runs all analysis on one thread, in the order in which the messages arrived. */
final class Worker {
  private static final long STACK_BYTES = 16 << 20;

  private final ExecutorService thread = Executors
      .newSingleThreadExecutor(Thread.ofPlatform().name("upg-lsp").daemon().stackSize(STACK_BYTES).factory());
  private final Tools tools;

  Worker(Tools tools) {
    this.tools = tools;
  }

  /** A task is skipped if its future is cancelled while it waits. */
  <T> CompletableFuture<T> call(Supplier<T> task) {
    return CompletableFuture.supplyAsync(() -> {
      try {
        return task.get();
      } catch (ResponseErrorException expected) {
        throw expected;
      } catch (RuntimeException | StackOverflowError bug) {
        tools.report(bug);
        throw new ResponseErrorException(new ResponseError(ResponseErrorCode.InternalError,
            "This is a bug in upg. See the language server's log.", null));
      }
    }, thread);
  }

  CompletableFuture<Void> run(Runnable task) {
    return call(() -> {
      task.run();
      return null;
    });
  }
}
