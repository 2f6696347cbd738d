package io.orderingengine.spi;

import java.time.Instant;

/**
 * A row of a {@link Table}, with an id that is unique within that table. Ids that the store
 * generates are unique across all tables, but ids that the application chooses may not be.
 */
public interface Row {
  /** Returns the id, which is positive. */
  long id();

  /** Returns when the row was created. */
  Instant createdAt();
}
