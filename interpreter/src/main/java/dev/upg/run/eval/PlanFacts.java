package dev.upg.run.eval;

/** What the library tells a plan for the person who reads it. A run ignores it, and neither JSON nor a saved plan has it. */
public interface PlanFacts {
  /** Whether it is worth probing for these facts. */
  default boolean isPlan() {
    return false;
  }

  default void showServer(ServerFacts facts) {}

  default void showHook(String title, String command) {}

  /** The library is about to say this message, which announces a point of no return. */
  default void showNoReturn(String message) {}
}
