package io.orderingengine.benchmarks.chores;

import io.orderingengine.order.Order;
import io.orderingengine.order.OrderItem;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.Arrays;
import java.util.List;
import java.util.function.IntFunction;

/**
 * The chores as JDBC batches in one transaction, without rules, keys or events. Each method returns
 * its milliseconds. It then rolls back, so that the engine finds the same rows; the baseline thus
 * also saves its commit.
 */
record PlainSql(Connection connection, int items) {
  private static final long ID = 1L << 60;
  private static final String NOW = "CURRENT_TIMESTAMP(6)";
  private static final String TIMES = NOW + ", " + NOW + ")";

  private record Batch(String sql, IntFunction<List<?>> arguments) {}

  double addProducts(IntFunction<String> sku) throws SQLException {
    return run(
        new Batch(
            "INSERT INTO ordering_product (id, brand, name, created_at, modified_at) VALUES (?, 'Acme', ?, "
                + TIMES,
            i -> List.of(ID + i, "Mug " + i)),
        new Batch(
            "INSERT INTO ordering_product_details (id, product_id, option_value, price, stock, on_sale,"
                + " external_id, created_at, modified_at) VALUES (?, ?, 'red', 100, 50, TRUE, ?, "
                + TIMES,
            i -> List.of(ID + i, ID + i, sku.apply(i))));
  }

  /** Sets the price or the stock. */
  double updateOptions(String column, IntFunction<String> sku) throws SQLException {
    return run(
        new Batch(
            "UPDATE ordering_product_details SET %s = ?, modified_at = %s WHERE external_id = ?"
                .formatted(column, NOW),
            i -> List.of(200 + i % 7, sku.apply(i))));
  }

  double registerUsers() throws SQLException {
    return run(
        new Batch(
            "INSERT INTO ordering_user (id, name, created_at, modified_at) VALUES (?, ?, " + TIMES,
            i -> List.of(ID + i, "User " + i)),
        new Batch(
            "INSERT INTO ordering_balance (id, user_id, balance, created_at, modified_at) VALUES (?, ?, 0, "
                + TIMES,
            i -> List.of(ID + i, ID + i)));
  }

  double issueCoupons(long coupon, IntFunction<Long> user) throws SQLException {
    return run(
        new Batch(
            "INSERT INTO ordering_issued_coupon (id, user_id, coupon_id, status, expired_at, created_at)"
                + " VALUES (?, ?, ?, 'ISSUED', "
                + TIMES,
            i -> List.of(ID + i, user.apply(i), coupon)));
  }

  double payOrders(IntFunction<Long> order) throws SQLException {
    return run(
        new Batch(
            "UPDATE ordering_order SET status = 'PAID', modified_at = " + NOW + " WHERE id = ?",
            i -> List.of(order.apply(i))),
        new Batch(
            "UPDATE ordering_payment SET status = 'PAID', paid_at = " + NOW + " WHERE order_id = ?",
            i -> List.of(order.apply(i))),
        new Batch(
            "INSERT INTO ordering_outside_payment (id, order_id, reference, received, is_refused,"
                + " created_at, modified_at) VALUES (?, ?, ?, 100, FALSE, "
                + TIMES,
            i -> List.of(ID + i, order.apply(i), "plain-" + order.apply(i))));
  }

  /** Ships orders with two items each. */
  double ship(List<Order> orders) throws SQLException {
    IntFunction<Batch> line =
        index ->
            new Batch(
                "INSERT INTO ordering_shipment_item (id, shipment_id, order_id, order_item_id,"
                    + " product_detail_id, quantity, reference, created_at)"
                    + " VALUES (?, ?, ?, ?, ?, 1, ?, "
                    + NOW
                    + ")",
                i -> {
                  Order order = orders.get(i);
                  OrderItem item = order.items().get(index);
                  long id = ID + 2L * i;
                  return List.of(
                      id + index,
                      id,
                      order.id().value(),
                      item.id(),
                      item.optionId().value(),
                      "1Z" + id);
                });
    return run(
        line.apply(0),
        line.apply(1),
        new Batch(
            "UPDATE ordering_order SET shipped_at = %s, modified_at = %1$s WHERE id = ?"
                .formatted(NOW),
            i -> List.of(orders.get(i).id().value())));
  }

  private double run(Batch... batches) throws SQLException {
    long start = System.nanoTime();
    for (Batch batch : batches) {
      try (PreparedStatement statement = connection.prepareStatement(batch.sql)) {
        for (int i = 0; i < items; i++) {
          List<?> arguments = batch.arguments.apply(i);
          for (int position = 0; position < arguments.size(); position++) {
            statement.setObject(position + 1, arguments.get(position));
          }
          statement.addBatch();
        }
        if (Arrays.stream(statement.executeBatch()).anyMatch(rows -> rows == 0)) {
          throw new IllegalStateException("no row matches " + batch.sql);
        }
      }
    }
    double millis = (System.nanoTime() - start) / 1e6;
    connection.rollback();
    return millis;
  }
}
