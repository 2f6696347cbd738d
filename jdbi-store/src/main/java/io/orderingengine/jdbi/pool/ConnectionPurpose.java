package io.orderingengine.jdbi.pool;

/** The purpose for which a connection is requested, in descending order of priority. */
public enum ConnectionPurpose {
  /**
   * A command, or one of its lookups. The command's caller is blocked, and might be holding a
   * connection from the same pool.
   */
  COMMAND,
  /** A query for a page or for single rows. */
  QUERY,

  /** A query whose cost grows with a table; see {@link SearchLimit}. */
  SEARCH,
  /** A report: several queries on one snapshot, which may take minutes. */
  REPORT
}
