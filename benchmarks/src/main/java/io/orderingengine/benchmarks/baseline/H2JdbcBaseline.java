package io.orderingengine.benchmarks.baseline;

import io.orderingengine.benchmarks.shop.BusinessRuleException;
import io.orderingengine.benchmarks.shop.Cart;
import io.orderingengine.spi.EventRow;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import javax.sql.DataSource;

/**
 * The JDBC baseline for embedded H2. It runs one prepared statement per row, because there are no
 * network round trips to save.
 */
public final class H2JdbcBaseline extends JdbcBaseline {
  private static final String SKU =
      "SELECT price, stock FROM ordering_product_details WHERE id = ? AND on_sale";
  private static final String BALANCE_AND_DISCOUNT =
      """
      SELECT b.balance, c.discount_price FROM ordering_issued_coupon i
      JOIN ordering_balance b ON b.id = i.user_id
      JOIN ordering_coupon c ON c.id = i.coupon_id
      WHERE i.id = ? AND i.user_id = ? AND i.status = 'ISSUED' AND i.expired_at > ?""";
  private static final String KEY =
      """
      INSERT INTO ordering_command_key (scope, command, idempotency_key, content, result_id,
        created_at) VALUES (?, 'order', ?, ?, ?, ?)""";
  private static final String ORDER =
      """
      INSERT INTO ordering_order (id, user_id, issued_coupon_id, order_date, status, total_amount,
        discount_amount, payment_amount, version, created_at, modified_at)
        VALUES (?, ?, ?, ?, 'PAID', ?, ?, ?, 1, ?, ?)""";
  private static final String ITEM =
      """
      INSERT INTO ordering_order_item (id, order_id, product_detail_id, unit_price, quantity,
        discount_share, created_at, modified_at) VALUES (?, ?, ?, ?, ?, ?, ?, ?)""";
  private static final String PAYMENT =
      """
      INSERT INTO ordering_payment (id, order_id, status, amount, paid_at, created_at, modified_at)
        VALUES (?, ?, 'PAID', ?, ?, ?, ?)""";
  private static final String HISTORY =
      """
      INSERT INTO ordering_balance_history (id, balance_id, issued_coupon_id, amount,
        transaction_type, created_at) VALUES (?, ?, ?, ?, 'USE', ?)""";
  private static final String EVENT =
      """
      INSERT INTO ordering_event (id, bucket, type, subject_id, user_id, amount, version,
        created_at) VALUES (?, ?, 'ORDER_PAID', ?, ?, ?, 1, ?)""";
  private static final String ADDRESS = INSERT_ADDRESS + " VALUES (?, ?, ?, ?, ?, ?)";
  private static final String USE_COUPON =
      """
      UPDATE ordering_issued_coupon SET status = 'USED', used_at = ?
      WHERE id = ? AND status = 'ISSUED'""";
  private static final String DEBIT =
      """
      UPDATE ordering_balance SET balance = balance - ?, modified_at = ?
      WHERE id = ? AND balance >= ?""";
  private static final String TAKE_UNITS =
      """
      UPDATE ordering_product_details SET stock = stock - ?, modified_at = ?
      WHERE id = ? AND stock >= ? AND on_sale AND price = ?""";

  public H2JdbcBaseline(DataSource pool) {
    super(pool);
  }

  @Override
  PricedOrder read(Connection connection, Cart cart) throws SQLException {
    long[] prices = new long[cart.lines().size()];
    for (int i = 0; i < prices.length; i++) {
      Cart.Line line = cart.lines().get(i);
      long[] sku = twoNumbers(connection, SKU, line.sku());
      BusinessRuleException.unless(sku[1] >= line.quantity(), OUT_OF_STOCK);
      prices[i] = sku[0];
    }
    Object now = timestamp(Instant.now());
    long[] money = twoNumbers(connection, BALANCE_AND_DISCOUNT, cart.coupon(), cart.user(), now);
    return new PricedOrder(cart, newId(cart), prices, money[0], money[1]);
  }

  private static long[] twoNumbers(Connection connection, String sql, Object... arguments)
      throws SQLException {
    try (PreparedStatement query = connection.prepareStatement(sql)) {
      bind(query, arguments);
      try (ResultSet row = query.executeQuery()) {
        BusinessRuleException.unless(row.next(), "a SKU, the user or the coupon cannot be used");
        return new long[] {row.getLong(1), row.getLong(2)};
      }
    }
  }

  @Override
  void write(Connection connection, PricedOrder order, String digest) throws SQLException {
    Cart cart = order.cart;
    long id = order.id;
    long user = cart.user();
    long coupon = cart.coupon();
    long paid = order.paid;
    Object at = timestamp(order.time);
    change(connection, KEY, user, cart.key(), digest, id, at);
    change(connection, ORDER, id, user, coupon, at, cart.total(), order.discount, paid, at, at);
    for (int i = 0; i < order.prices.length; i++) {
      Cart.Line line = cart.lines().get(i);
      long price = order.prices[i];
      long share = order.discountShares[i];
      change(connection, ITEM, id + i, id, line.sku(), price, line.quantity(), share, at, at);
    }
    change(connection, PAYMENT, id, id, paid, at, at, at);
    change(connection, HISTORY, id, user, coupon, -paid, at);
    change(connection, EVENT, id, id % EventRow.BUCKETS, id, user, paid, at);
    if (cart.address() != null) {
      change(connection, ADDRESS, addressRow(id, cart.address()));
    }
    change(connection, USE_COUPON, at, coupon);
    change(connection, DEBIT, paid, at, user, paid);
    for (int i = 0; i < order.prices.length; i++) {
      Cart.Line line = cart.lines().get(i);
      long units = line.quantity();
      change(connection, TAKE_UNITS, units, at, line.sku(), units, order.prices[i]);
    }
    if (!isJoined()) {
      connection.commit();
    }
  }

  /** Executes a statement, and throws unless it changed exactly one row. */
  private static void change(Connection connection, String sql, Object... arguments)
      throws SQLException {
    if (execute(connection, sql, arguments) != 1) {
      throw new SQLException("a row is no longer as it was read");
    }
  }
}
