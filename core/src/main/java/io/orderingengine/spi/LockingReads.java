package io.orderingengine.spi;

/**
 * Reads that return the latest committed rows even if the transaction's snapshot is older, like
 * InnoDB's {@code SELECT ... FOR UPDATE}. The rows stay locked until the transaction ends. Reading
 * a missing row may take a gap lock, which blocks other transactions' inserts, so the engine uses
 * these reads only if the snapshot may be stale. Thread-safe.
 */
public interface LockingReads {
  /**
   * Locks and reads rows, in the lock order of a commit. Unlike {@link OrderingStore#read}, this
   * method does not also read the coupon that an issued coupon refers to.
   */
  Rows read(RowKeys keys);

  /** Returns queries that lock the rows that they find. */
  StoreQueries queries();

  /**
   * Returns whether the store may have written in this transaction; false means that it has not. A
   * transaction sees the latest state of the rows that it has written, so those rows cannot reveal
   * a stale snapshot.
   */
  boolean mayHaveWritten();
}
