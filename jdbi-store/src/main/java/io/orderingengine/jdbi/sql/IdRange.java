package io.orderingengine.jdbi.sql;

import java.util.List;

/** The ids from one to another, both included. */
public record IdRange(long first, long last) {
  /** Its two ends as the parameters of a statement. */
  public static final List<SqlColumn<IdRange>> COLUMNS =
      List.of(
          new SqlColumn<>("first_id", SqlType.BIGINT, IdRange::first),
          new SqlColumn<>("last_id", SqlType.BIGINT, IdRange::last));
}
