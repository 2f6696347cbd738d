package io.orderingengine.jdbi.pool;

/** The purpose for which a connection is requested, in descending order of priority. */
public enum ConnectionPurpose {
  /**
   * A command. The command's caller is blocked, and might be holding a connection from the same
   * pool.
   */
  COMMAND,
  /** A paged query or a lookup. */
  QUERY,
  /** A report: several queries on one snapshot, which may take minutes. */
  REPORT
}
