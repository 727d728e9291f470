package dev.upg.tests.endtoend;

import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;

/** A scenario that the first test to ask for it runs, so that a test's timeout doesn't include the scenarios of others. */
final class OnDemand<T> extends FutureTask<T> {
  OnDemand(Callable<T> scenario) {
    super(scenario);
  }

  @Override
  public T get() throws InterruptedException, ExecutionException {
    run();
    return super.get();
  }
}
