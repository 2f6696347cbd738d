package io.orderingengine.spi;

/**
 * Reads that see the latest committed rows in a transaction whose snapshot is older, as InnoDB's
 * {@code SELECT ... FOR UPDATE} does. The rows stay locked until the transaction ends. Reading a
 * missing row may lock a gap, which blocks the inserts of other transactions, so the engine uses
 * these reads only if the snapshot may be stale. Thread-safe.
 */
public interface LockingReads {
  /**
   * Locks and reads rows, in the order in which a commit locks them. Unlike {@link
   * OrderingStore#read}, it does not read the coupons of issued coupons.
   */
  Rows read(RowKeys keys);

  /** Returns queries that lock the rows that they find. */
  StoreQueries queries();

  /**
   * Returns false only if the store has not written in this transaction. A row that the transaction
   * has written shows its latest state, and so hides that the snapshot is stale.
   */
  boolean mayHaveWritten();
}
