package io.orderingengine.internal.engine.command;

import io.orderingengine.spi.Rows;

/** Rows that can be newer than the snapshot of the application's transaction. */
public interface RowsWithSnapshot extends Rows {
  /** Returns the same rows as a query without locks sees them. */
  Rows snapshot();
}
