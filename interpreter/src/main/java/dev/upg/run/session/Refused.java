package dev.upg.run.session;

/** Nothing is run. The message says why; there is none if the front end has already reported that. */
final class Refused extends Exception {
  final RunResult result;

  Refused(String message) {
    super(message);
    this.result = RunResult.REFUSED;
  }

  Refused(RunResult result) {
    this.result = result;
  }
}
