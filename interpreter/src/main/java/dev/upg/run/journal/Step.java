package dev.upg.run.journal;

import java.util.Optional;

/** One step of a {@link Place}. */
public sealed interface Step {
  /** A statement, by its index in its block. */
  record Statement(int index) implements Step {}

  /**
   * An item of a loop.
   *
   * @param name of its node; empty for other values, which formats 1 and 2 named by their printed form
   * @param number distinguishes items of the same name
   */
  record Item(String name, int number) implements Step {
    /** Stands for every item in a {@link Place#pattern}. */
    public static final Item ANY = new Item("", 0);
  }

  /** A block that isn't its statement's first. */
  enum Part implements Step {
    BODY, ELSE, RESCUE, ALWAYS, ENTER, LEAVE
  }

  /**
   * A scope, by its index in its {@code with}.
   *
   * @param item of its list: the name of a node, or the fingerprint of another value. It is no turn of a loop
   */
  record Scope(int index, Optional<Item> item) implements Step {
    public Scope(int index) {
      this(index, Optional.empty());
    }
  }

  /** A call, by how often its statement has called the function before. */
  record Call(String function, int count) implements Step {}

  /** A probe or a change, by its order in its statement. */
  record Effect(int count) implements Step {}

  /** An edit removed what was here. The whole old place follows. */
  record Removed(int revision) implements Step {}

  /** A fact that belongs to no statement and is never dropped, such as the home directory {@code ~store@kv-1}. */
  record Global(String name) implements Step {}
}
