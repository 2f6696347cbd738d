package io.orderingengine.internal.erasure;

import io.orderingengine.internal.engine.gateway.QueryGateway;
import io.orderingengine.spi.Keyset;
import io.orderingengine.spi.OrderRows;
import io.orderingengine.spi.Row;
import io.orderingengine.spi.StoreQueries;
import io.orderingengine.spi.Table;
import io.orderingengine.user.UserId;
import io.orderingengine.value.Position;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** The reads of an erasure, which also see past the snapshot of the application's transaction. */
record LatestRows(QueryGateway reader) {
  private static final int PAGE_SIZE = 200;
  private static final int ORDERS_PER_PAGE = 50;

  <R> R read(Function<StoreQueries, R> query) {
    return reader.readLatest(query, reader.deadline());
  }

  <R extends Row> Optional<R> find(Table<R> table, long id) {
    return read(queries -> Optional.ofNullable(queries.find(table, id)));
  }

  /** Passes each page to the visitor, oldest first, as long as the visitor returns true. */
  <R> void visit(
      @Nullable Position after,
      QueryGateway.PageQuery<R> query,
      Function<R, Row> row,
      Predicate<List<R>> visitor) {
    Position position = after;
    while (true) {
      var keyset = new Keyset(false, position, PAGE_SIZE);
      List<R> page = read(queries -> query.rows(queries, keyset));
      if (page.isEmpty() || !visitor.test(page) || page.size() < PAGE_SIZE) {
        return;
      }
      position = QueryGateway.position(row.apply(page.get(PAGE_SIZE - 1)));
    }
  }

  /** Reads small pages, because a store may not be able to end a page early while it locks. */
  void visitOrders(UserId user, Predicate<List<OrderRows>> visitor) {
    var next = new Keyset(false, null, ORDERS_PER_PAGE);
    while (true) {
      Keyset keyset = next;
      List<OrderRows> page = read(queries -> queries.orders(user.value(), keyset));
      if (page.isEmpty() || !visitor.test(page) || !keyset.isFull(page)) {
        return;
      }
      Position last = QueryGateway.position(page.get(page.size() - 1).order());
      next = new Keyset(false, last, ORDERS_PER_PAGE);
    }
  }
}
