package io.orderingengine.internal.engine.command;

import io.orderingengine.spi.RowKeys;

/**
 * An atomic change to the shop's data. A command declares the rows that it needs and decides from
 * those rows only, without access to the store. It can therefore run alone or in a group commit,
 * and can be retried after a conflict. Immutable.
 *
 * @param <T> the result type of an accepted command
 */
public interface Command<T> {
  /**
   * Returns the command's name for metrics and idempotency keys. The name is stored, so it must
   * never change.
   */
  String kind();

  /** Returns the keys of the rows that {@link #decide} reads. */
  RowKeys keys();

  /**
   * Adds the later reads that cached rows predict, to save a second read. Never changes a result.
   */
  default void anticipate(CachedRows cache, LaterReads later) {}

  /**
   * Estimates how many rows the command reads and writes. The estimate limits the size of a group
   * commit.
   */
  default int estimatedRows(RowKeys keys) {
    return 1 + 2 * keys.size();
  }

  /**
   * Returns whether the command must read the latest rows, instead of cached rows or an old
   * snapshot. Fresh rows are needed if the decision depends on a value that no optimistic check
   * covers, such as the exact value of a counter.
   */
  default boolean needsFreshRows() {
    return false;
  }

  /**
   * Returns whether visitors send this command before they have an order. Such commands yield to
   * all others, and are refused while the shop is overloaded.
   */
  default boolean isNewDemand() {
    return false;
  }

  /**
   * Returns whether this command only stores a row that the real one needs. After its commit, the
   * call must repeat its {@link CommandLookup}.
   */
  default boolean onlyPrepares() {
    return false;
  }

  /**
   * Accepts or rejects the command. Must depend only on {@code context}: no I/O, clock or
   * randomness.
   */
  Decision<T> decide(DecisionContext context);
}
