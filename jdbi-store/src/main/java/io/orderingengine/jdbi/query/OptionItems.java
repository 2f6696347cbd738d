package io.orderingengine.jdbi.query;

import io.orderingengine.jdbi.sql.SqlType;
import io.orderingengine.spi.Table;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Finds an option's orders through the index of its items. The engine never dates an item before
 * its order, so the items since a time lead to all orders since that time.
 */
record OptionItems(SelectRunner runner, long optionId) {
  /** An import keeps the source's times, in which an item may be slightly older than its order. */
  private static final Duration TOLERANCE = Duration.ofMinutes(1);

  private static final int SAMPLE = 20;

  /**
   * Returns false if the oldest items, which an import would have written, may precede their
   * orders.
   */
  boolean areDatedLikeTheirOrders() {
    String sql =
        "SELECT COUNT(CASE WHEN x.created_at < t.created_at OR t.order_date <> t.created_at THEN 1 END) FROM (SELECT order_id, created_at %s ORDER BY created_at%s) AS x%s"
            .formatted(items(), runner.syntax.pageClause(0, SAMPLE), joinOrders());
    return runner.list(sql, List.of(), (row, context) -> row.getLong(1)).get(0) == 0;
  }

  /** Returns the time of the nth newest item, or null if there are fewer. */
  @Nullable Instant timeOfNewest(int n) {
    String sql =
        "SELECT %s %s ORDER BY i.created_at DESC%s"
            .formatted(
                runner.syntax.selectExpression(SqlType.of(Instant.class), "i.created_at"),
                items(),
                runner.syntax.nthRowClause(n));
    return runner.lock.isEmpty()
        ? SelectRunner.first(
            runner.list(
                sql,
                List.of(),
                (row, context) -> Objects.requireNonNull(runner.syntax.readInstant(row, 1))))
        : null;
  }

  /** Returns a FROM clause with at least the orders since a time, whose alias is {@code t}. */
  SqlQuery orders(@Nullable Instant since) {
    Instant start =
        since == null
            ? Instant.EPOCH
            : Collections.max(List.of(Instant.EPOCH, since.minus(TOLERANCE)));
    return new SqlQuery(
        "(SELECT DISTINCT order_id %s AND i.created_at >= ?) AS x%s"
            .formatted(items(), joinOrders()),
        List.of(start));
  }

  private String items() {
    return "FROM %s AS i WHERE i.product_detail_id = %s%s"
        .formatted(runner.name(Table.ORDER_ITEMS), optionId, runner.syntax.noCacheCondition());
  }

  private String joinOrders() {
    return runner.join(Table.ORDERS, "t", "id", "x.order_id");
  }
}
