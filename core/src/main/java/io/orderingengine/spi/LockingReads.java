package io.orderingengine.spi;

/**
 * Read operations that return the latest committed rows even if the transaction's snapshot is
 * older, like InnoDB's {@code SELECT ... FOR UPDATE}. The rows stay locked until the transaction
 * ends. Reading a missing row may take a gap lock, which blocks inserts by other transactions. The
 * engine therefore uses locking reads only if the snapshot may be stale. Thread-safe.
 */
public interface LockingReads {
  /**
   * Locks and reads rows, acquiring the locks in the same order as a commit. Unlike with {@link
   * OrderingStore#read}, requesting an issued coupon does not also read its parent coupon. A user
   * who is requested by id needs only a shared lock.
   */
  Rows read(RowKeys keys);

  /** Returns queries that lock every row in their results. */
  StoreQueries queries();

  /**
   * Returns true if the store may have written rows in this transaction, or false if it certainly
   * has not. If true, the engine assumes that the snapshot may be stale, because rows that the
   * transaction has written look up to date even in a stale snapshot.
   */
  boolean mayHaveWritten();
}
