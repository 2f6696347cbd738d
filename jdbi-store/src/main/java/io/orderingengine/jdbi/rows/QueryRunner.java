package io.orderingengine.jdbi.rows;

import io.orderingengine.jdbi.sql.SqlStatement.Select;
import java.sql.SQLException;
import java.util.List;
import java.util.function.Supplier;
import org.jdbi.v3.core.HandleCallback;
import org.jspecify.annotations.Nullable;

/** Runs queries, either in an open transaction or on a newly borrowed connection. */
public interface QueryRunner {
  <R extends @Nullable Object> R query(HandleCallback<R, SQLException> query);

  /** Runs key lookups in one round trip, with settings that make the database use its indexes. */
  void select(List<Select<?>> selects);

  /**
   * Runs a search for products or customers. In an open transaction it runs at once: waiting for a
   * turn would only keep its connection and its locks for longer.
   */
  default <R extends @Nullable Object> R asSearch(Supplier<R> queries) {
    return queries.get();
  }

  /** Runs a query over a period, which takes turns like a search, but in a separate queue. */
  default <R extends @Nullable Object> R asSum(Supplier<R> queries) {
    return queries.get();
  }

  /** Returns whether the statements of one {@link #select} are known to share a snapshot. */
  default boolean selectsInSnapshot() {
    return false;
  }
}
