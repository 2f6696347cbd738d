package io.orderingengine.benchmarks.baseline;

import io.orderingengine.benchmarks.shop.BusinessRuleException;
import io.orderingengine.benchmarks.shop.Cart;
import io.orderingengine.benchmarks.shop.OrderPage;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.ToLongFunction;
import javax.sql.DataSource;

/**
 * The JDBC baseline for PostgreSQL. One auto-committed round trip writes the whole order. Stock
 * rows are updated last, in id order. If a conditional update matches no row, a deliberate division
 * by zero aborts the statement. For a heavily contended SKU or coupon, callers queue on an advisory
 * lock.
 */
public final class PostgreSqlJdbcBaseline extends JdbcBaseline {
  private static final String VALUES =
      """
      WITH p AS MATERIALIZED (
        SELECT CAST(? AS BIGINT) AS order_id, CAST(? AS BIGINT) AS user_id,
          CAST(? AS BIGINT) AS coupon, CAST(? AS BIGINT) AS total, CAST(? AS BIGINT) AS discount,
          CAST(? AS BIGINT) AS paid, CAST(? AS TIMESTAMP WITH TIME ZONE) AS at),
      """;

  /**
   * The SQL template that writes all rows except the items and the stock. Its format arguments are
   * the balance CTEs, the status, the expiry and the payment's values.
   */
  private static final String ORDER =
      """
      o AS (
        INSERT INTO ordering_order (id, user_id, issued_coupon_id, order_date, status, total_amount,
          discount_amount, payment_amount, version, created_at, modified_at, expires_at)
        SELECT order_id, user_id, coupon, at, '%2$s', total, discount, paid, 1, at, at, %3$s FROM p
        RETURNING 1),
      y AS (
        INSERT INTO ordering_payment (id, order_id, status, amount, paid_at, created_at, modified_at)
        SELECT order_id, order_id, %4$s, at, at FROM p
        RETURNING 1),
      %1$s
      e AS (
        INSERT INTO ordering_event (id, bucket, type, subject_id, user_id, amount, version,
          created_at)
        SELECT order_id, order_id %% 13, 'ORDER_%2$s', order_id, user_id, paid, 1, at FROM p
        RETURNING 1),
      k AS (
        INSERT INTO ordering_command_key (scope, command, idempotency_key, content, result_id,
          created_at)
        SELECT user_id, 'order', ?, ?, order_id, at FROM p
        RETURNING 1),
      c AS (
        UPDATE ordering_issued_coupon AS t SET status = 'USED', used_at = p.at
        FROM p WHERE t.id = p.coupon AND t.status = 'ISSUED'
        RETURNING 1)
      """;

  /**
   * The SQL template that writes the items and the stock. Its format argument is an expression that
   * counts the order's other inserted and updated rows. Counting those rows forces PostgreSQL to
   * write them before the stock.
   */
  private static final String ITEMS =
      """
      i AS (
        INSERT INTO ordering_order_item (id, order_id, product_detail_id, unit_price, quantity,
          discount_share, created_at, modified_at)
        SELECT p.order_id + l.line - 1, p.order_id, l.sku, l.price, l.quantity, l.share, p.at, p.at
        FROM p, UNNEST(?, ?, ?, ?) WITH ORDINALITY AS l(sku, quantity, price, share, line)
        RETURNING 1),
      s AS (
        UPDATE ordering_product_details AS t SET stock = t.stock - l.quantity, modified_at = l.at
        FROM (SELECT u.sku, u.quantity, u.price, p.at
          FROM p, UNNEST(?, ?, ?) AS u(sku, quantity, price)
          WHERE (SELECT COUNT(*) FROM i) + %s = ?) AS l
        WHERE t.id = l.sku AND t.stock >= l.quantity AND t.on_sale AND t.price = l.price
        RETURNING 1)
      SELECT 1 / CASE WHEN COUNT(*) = ? THEN 1 ELSE 0 END FROM s
      """;

  private static final String ADDRESS =
      ", a AS (" + INSERT_ADDRESS + " SELECT order_id, ?, ?, ?, ?, ? FROM p RETURNING 1)\n";

  private static final String ORDER_ROWS =
      """
      (SELECT COUNT(*) FROM o) + (SELECT COUNT(*) FROM y) + (SELECT COUNT(*) FROM h)
        + (SELECT COUNT(*) FROM e) + (SELECT COUNT(*) FROM k) + (SELECT COUNT(*) FROM b)
        + (SELECT COUNT(*) FROM c)
      """;

  private static final Scripts CHECKOUT =
      Scripts.of(
          ORDER.formatted(
              """
      h AS (
        INSERT INTO ordering_balance_history (id, balance_id, issued_coupon_id, amount,
          transaction_type, created_at)
        SELECT order_id, user_id, coupon, -paid, 'USE', at FROM p
        RETURNING 1),
      b AS (
        UPDATE ordering_balance AS t SET balance = t.balance - p.paid, modified_at = p.at
        FROM p WHERE t.id = p.user_id AND t.balance >= p.paid
        RETURNING 1),""",
              "PAID",
              "NULL",
              "'PAID', paid, at"));

  /**
   * The script for an unpaid order. Two dummy CTEs replace the balance writes, so that the expected
   * row count stays the same.
   */
  private static final Scripts PLACE =
      Scripts.of(
          ORDER.formatted(
              "h AS (SELECT 1), b AS (SELECT 1),",
              "PLACED",
              "at + INTERVAL '30 minutes'",
              "'PENDING', paid, NULL"));

  private static final String PAY =
      """
      WITH o AS (
        UPDATE ordering_order SET status = 'PAID', version = version + 1, modified_at = now()
        WHERE id = ? AND status = 'PLACED' AND payment_amount = ?
        RETURNING id, user_id, payment_amount, version),
      y AS (
        UPDATE ordering_payment AS t SET status = 'PAID', paid_at = now(), reference = ?, modified_at = now()
        FROM o WHERE t.order_id = o.id RETURNING t.reference),
      r AS (
        INSERT INTO ordering_outside_payment (id, order_id, reference, received, is_refused, created_at, modified_at)
        SELECT id, id, reference, payment_amount, FALSE, now(), now() FROM o, y)
      INSERT INTO ordering_event (id, bucket, type, subject_id, user_id, amount, version, created_at)
      SELECT id + 1, id % 13, 'ORDER_PAID', id, user_id, payment_amount, version, now() FROM o""";

  private static final String OPEN_PAYMENT =
      """
      INSERT INTO ordering_open_payment (id, order_id, reference, check_at, created_at, modified_at)
      SELECT id, id, ?, expires_at, now(), now() FROM ordering_order WHERE id = ?""";

  private static final String PAY_AND_CLOSE =
      PAY
          + "; UPDATE ordering_open_payment SET check_at = NULL, modified_at = now() WHERE reference = ?";

  private static final String SHIP =
      """
      WITH o AS (
        UPDATE ordering_order SET shipped_at = now(), version = version + 1, modified_at = now()
        WHERE id = ? AND status = 'PAID' AND shipped_at IS NULL
        RETURNING id, user_id, payment_amount, version, CAST(? AS VARCHAR) AS tracking),
      i AS (
        UPDATE ordering_order_item SET shipped = quantity, modified_at = now()
        WHERE order_id = (SELECT id FROM o) RETURNING id, product_detail_id, quantity),
      s AS (
        INSERT INTO ordering_shipment_item (id, shipment_id, order_id, order_item_id,
          product_detail_id, quantity, reference, created_at)
        SELECT i.id, o.id, o.id, i.id, product_detail_id, quantity, tracking, now() FROM o, i),
      k AS (
        INSERT INTO ordering_command_key (scope, command, idempotency_key, content, result_id,
          created_at)
        SELECT id, 'ship', tracking, tracking, id, now() FROM o)
      INSERT INTO ordering_event (id, bucket, type, subject_id, user_id, amount, version, created_at)
      SELECT id + 2, id % 13, 'ORDER_SHIPPED', id, user_id, payment_amount, version, now() FROM o""";

  /**
   * The SQL that cancels an order. It locks rows in the same sequence as a checkout: first the
   * balance, then the coupon, then the stock.
   */
  private static final String CANCEL =
      """
      WITH o AS (
        UPDATE ordering_order SET status = 'CANCELLED', version = version + 1, modified_at = now()
        WHERE id = ? AND status = 'PAID' AND shipped_at IS NULL
        RETURNING id, user_id, issued_coupon_id, payment_amount, version),
      y AS (
        UPDATE ordering_payment AS t SET status = 'REFUNDED', modified_at = now()
        FROM o WHERE t.order_id = o.id RETURNING 1),
      h AS (
        INSERT INTO ordering_balance_history (id, balance_id, amount, transaction_type, created_at)
        SELECT id + 1, user_id, payment_amount, 'REFUND', now() FROM o RETURNING 1),
      e AS (
        INSERT INTO ordering_event (id, bucket, type, subject_id, user_id, amount, version, created_at)
        SELECT id + 1, id % 13, 'ORDER_CANCELLED', id, user_id, payment_amount, version, now() FROM o
        RETURNING 1),
      b AS (
        UPDATE ordering_balance AS t SET balance = t.balance + o.payment_amount, modified_at = now()
        FROM o WHERE t.id = o.user_id RETURNING 1),
      c AS (
        UPDATE ordering_issued_coupon AS t SET status = 'ISSUED', used_at = NULL
        FROM o WHERE t.id = o.issued_coupon_id RETURNING 1),
      i AS MATERIALIZED (
        SELECT id, order_id, product_detail_id AS sku, quantity FROM ordering_order_item
        WHERE order_id = (SELECT id FROM o)
          AND (SELECT COUNT(*) FROM y) + (SELECT COUNT(*) FROM h) + (SELECT COUNT(*) FROM e)
            + (SELECT COUNT(*) FROM b) + (SELECT COUNT(*) FROM c) = 5
        ORDER BY product_detail_id),
      s AS (
        UPDATE ordering_product_details AS t SET stock = t.stock + i.quantity, modified_at = now()
        FROM i WHERE t.id = i.sku RETURNING i.*)
      INSERT INTO ordering_stock_adjustment (id, product_detail_id, units, created_at, order_id)
      SELECT id, sku, quantity, now(), order_id FROM s""";

  /**
   * The SQL that issues a coupon under an advisory lock. The lock key is the negated coupon id, so
   * that it cannot collide with a SKU's lock key.
   */
  private static final String ISSUE =
      """
      SELECT pg_advisory_xact_lock(?);
      WITH c AS (
        UPDATE ordering_coupon SET quantity = quantity - 1, modified_at = now()
        WHERE id = ? AND quantity > 0 RETURNING id, validity_micros),
      i AS (
        INSERT INTO ordering_issued_coupon (id, user_id, coupon_id, status, expired_at, created_at)
        SELECT ?, ?, id, 'ISSUED', now() + validity_micros * INTERVAL '1 microsecond', now() FROM c
        RETURNING id, user_id),
      e AS (
        INSERT INTO ordering_event (id, bucket, type, subject_id, user_id, amount, version, created_at)
        SELECT id, id % 13, 'COUPON_ISSUED', id, user_id, 0, 1, now() FROM i
        RETURNING 1)
      SELECT 1 / COUNT(*) FROM e""";

  /** The number of rows that a checkout writes, excluding the items, the stock and the address. */
  private static final long OTHER_ROWS = 7;

  /**
   * The last SKU in the previous order. A SKU is treated as hot (heavily contended) if it is the
   * last SKU in two consecutive orders.
   */
  private final AtomicLong previousSku = new AtomicLong();

  /**
   * The SQL that writes an order in one round trip.
   *
   * @param plain the variant for ordinary SKUs, which is a single statement
   * @param queued the variant for a hot SKU, which waits for an advisory lock before it writes the
   *     items and the stock
   */
  private record Script(String plain, String queued) {
    static Script of(String order, String orderRows) {
      return new Script(
          VALUES + order + "," + ITEMS.formatted(orderRows),
          String.join(
              ";",
              VALUES + order + "SELECT 1 / CASE WHEN " + orderRows + " = ? THEN 1 ELSE 0 END",
              "SELECT pg_advisory_xact_lock(?)",
              VALUES + ITEMS.formatted("0")));
    }
  }

  private record Scripts(Script withoutAddress, Script withAddress) {
    static Scripts of(String order) {
      return new Scripts(
          Script.of(order, ORDER_ROWS),
          Script.of(order + ADDRESS, ORDER_ROWS + " + (SELECT COUNT(*) FROM a)"));
    }
  }

  public PostgreSqlJdbcBaseline(DataSource pool) {
    super(pool);
  }

  @Override
  public long placeAndPay(Cart cart) throws SQLException {
    PricedOrder order = placeUnpaid(cart);
    change(PAY, order.id, order.paid, "card-" + order.id);
    return order.id;
  }

  @Override
  public long placeOpenAndPay(Cart cart) throws SQLException {
    PricedOrder order = placeUnpaid(cart);
    String reference = "card-" + order.id;
    change(OPEN_PAYMENT, reference, order.id);
    change(PAY_AND_CLOSE, order.id, order.paid, reference, reference);
    return order.id;
  }

  private PricedOrder placeUnpaid(Cart cart) throws SQLException {
    try (Connection connection = pool.getConnection()) {
      PricedOrder order = read(connection, cart);
      write(connection, PLACE, order, cart.digest());
      return order;
    }
  }

  @Override
  public OrderPage orderPage(long user, long order) throws SQLException {
    try (Connection connection = pool.getConnection()) {
      return PostgreSqlOrderPage.read(connection, user, order);
    }
  }

  @Override
  public void ship(long order, String trackingNumber) throws SQLException {
    change(SHIP, order, trackingNumber);
  }

  @Override
  public long cancel(long order) throws SQLException {
    change(CANCEL, order);
    return order;
  }

  @Override
  public long issueCoupon(long coupon, long user) throws SQLException {
    long id = newIds(1);
    try (Connection connection = pool.getConnection()) {
      execute(connection, ISSUE, -coupon, coupon, id, user);
    }
    return id;
  }

  private void change(String sql, Object... arguments) throws SQLException {
    try (Connection connection = pool.getConnection()) {
      BusinessRuleException.unless(execute(connection, sql, arguments) > 0, "a guard has failed");
    }
  }

  @Override
  void write(Connection connection, PricedOrder order, String digest) throws SQLException {
    write(connection, CHECKOUT, order, digest);
  }

  private void write(Connection connection, Scripts scripts, PricedOrder order, String digest)
      throws SQLException {
    Cart cart = order.cart;
    long[] skus = numbers(cart, Cart.Line::sku);
    long[] quantities = numbers(cart, Cart.Line::quantity);
    long lines = skus.length;
    long lastSku = skus[skus.length - 1];
    boolean queues = previousSku.getAndSet(lastSku) == lastSku;
    List<Object> values =
        List.of(
            order.id,
            cart.user(),
            cart.coupon(),
            cart.total(),
            order.discount,
            order.paid,
            timestamp(order.time));
    List<Object> arguments = new ArrayList<>(values);
    Collections.addAll(arguments, cart.key(), digest);
    Script script = scripts.withoutAddress();
    long otherRows = OTHER_ROWS;
    if (cart.address() != null) {
      script = scripts.withAddress();
      otherRows++;
      arguments.addAll(cart.address().fields());
    }
    if (queues) {
      Collections.addAll(arguments, otherRows, lastSku);
      arguments.addAll(values);
    }
    Collections.addAll(arguments, skus, quantities, order.prices, order.discountShares);
    Collections.addAll(arguments, skus, quantities, order.prices);
    Collections.addAll(arguments, queues ? lines : otherRows + lines, lines);
    execute(connection, queues ? script.queued() : script.plain(), arguments.toArray());
  }

  private static long[] numbers(Cart cart, ToLongFunction<Cart.Line> number) {
    return cart.lines().stream().mapToLong(number).toArray();
  }
}
