package dev.upg.run.lock;

/**
 * What a lock says about rolling back its run. Everybody on a node may read it.
 *
 * @param returns such as {@code kv-2, kv-1 to 1.0}; empty if the run can't be rolled back
 * @param manual the arguments of {@code upg run} that return the first nodes, or those of a rollback, without the run's journal; may be empty
 */
public record RollbackOffer(String returns, String manual) {
  public static final RollbackOffer NONE = new RollbackOffer("", "");
  /** Of a run that names a rollback, until it ends. */
  public static final RollbackOffer UNKNOWN = new RollbackOffer("the nodes that it has changed", "");
}
