package io.orderingengine.jdbi.pool;

/** The purpose for which a connection is requested. */
public enum ConnectionPurpose {
  /**
   * A command, or one of its lookups. The command's caller is blocked, and might be holding a
   * connection from the same pool.
   */
  COMMAND,
  /** A query that is not part of a command. */
  QUERY,
  /** A report: several queries on one snapshot, which may take minutes. */
  REPORT
}
