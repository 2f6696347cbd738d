package io.orderingengine.spi;

/** What a store declares about a table; see {@link StoreQueries#presenceOf}. */
public enum TablePresence {
  /** The store has the table, so a failure to read it is an error. */
  PRESENT,
  /** The store lacks the table, so the engine never reads it. */
  ABSENT,
  /** The store does not say, so {@link OptionalTables} finds out by reading the table. */
  UNKNOWN
}
