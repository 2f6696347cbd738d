package io.orderingengine.jdbi.rows;

import io.orderingengine.jdbi.sql.SqlStatement.Select;
import java.sql.SQLException;
import java.util.List;
import org.jdbi.v3.core.HandleCallback;
import org.jspecify.annotations.Nullable;

/** Runs queries on an open or a new connection. */
public interface QueryRunner {
  <R extends @Nullable Object> R query(HandleCallback<R, SQLException> query);

  /**
   * Sends reads by key in one round trip, with the settings that make the database use its indexes.
   */
  void select(List<Select<?>> selects);
}
