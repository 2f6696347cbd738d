package io.orderingengine.jdbi.sql;

import java.util.List;

/** An inclusive range of ids. */
public record IdRange(long first, long last) {
  /** The range's bounds as statement parameters. */
  public static final List<SqlColumn<IdRange>> COLUMNS =
      List.of(
          new SqlColumn<>("first_id", SqlType.BIGINT, IdRange::first),
          new SqlColumn<>("last_id", SqlType.BIGINT, IdRange::last));
}
