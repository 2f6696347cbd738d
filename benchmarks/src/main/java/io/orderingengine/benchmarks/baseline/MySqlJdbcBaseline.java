package io.orderingengine.benchmarks.baseline;

import io.orderingengine.benchmarks.shop.Cart;
import io.orderingengine.spi.EventRow;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import javax.sql.DataSource;

/**
 * The JDBC baseline for MariaDB and MySQL. One multi-statement script writes the order and commits,
 * so that no lock is held across a round trip. In a joined transaction, the application commits
 * instead.
 *
 * <p>{@code ROWS(n)} in the script expands to a check that the previous statement changed n rows.
 * Stock is updated as late as possible, but before the items are inserted: the inserts take shared
 * locks on the SKUs, and two callers with shared locks would deadlock on the update.
 */
public final class MySqlJdbcBaseline extends JdbcBaseline {
  private static final String CHECKOUT =
      """
      INSERT INTO ordering_command_key (scope, command, idempotency_key, content, result_id,
        created_at) VALUES (?, 'order', ?, ?, ?, ?);
      UPDATE ordering_balance SET balance = balance - ?, modified_at = ?
        WHERE id = ? AND balance >= ?;
      ROWS(1);
      UPDATE ordering_issued_coupon SET status = 'USED', used_at = ?
        WHERE id = ? AND status = 'ISSUED';
      ROWS(1);
      INSERT INTO ordering_order (id, user_id, issued_coupon_id, order_date, status, total_amount,
        discount_amount, payment_amount, version, created_at, modified_at)
        VALUES (?, ?, ?, ?, 'PAID', ?, ?, ?, 1, ?, ?);
      INSERT INTO ordering_payment (id, order_id, status, amount, paid_at, created_at, modified_at)
        VALUES (?, ?, 'PAID', ?, ?, ?, ?);
      INSERT INTO ordering_balance_history (id, balance_id, issued_coupon_id, amount,
        transaction_type, created_at) VALUES (?, ?, ?, ?, 'USE', ?);
      INSERT INTO ordering_event (id, bucket, type, subject_id, user_id, amount, version,
        created_at) VALUES (?, ?, 'ORDER_PAID', ?, ?, ?, 1, ?);
      %6$sUPDATE ordering_product_details SET stock = stock - CASE id %1$s END, modified_at = ?
        WHERE id IN (%2$s) AND on_sale AND stock >= CASE id %1$s END AND price = CASE id %1$s END;
      ROWS(%3$d);
      INSERT INTO ordering_order_item (id, order_id, product_detail_id, unit_price, quantity,
        discount_share, created_at, modified_at) VALUES %4$s%5$s""";

  private static final String ADDRESS = INSERT_ADDRESS + " VALUES (?, ?, ?, ?, ?, ?);\n";

  private static final String GUARD = "ROWS\\((\\d+)\\)";

  private final boolean hasBlocks;

  private final Map<Variant, String> scripts = new ConcurrentHashMap<>();

  /** The properties of a checkout that determine its script. */
  private record Variant(int lines, boolean hasAddress, boolean isJoined) {}

  /**
   * Creates the baseline for MariaDB or MySQL.
   *
   * @param hasBlocks whether the server supports anonymous compound statements, as MariaDB does. On
   *     MySQL, a failed check raises an error through an overflow
   */
  public MySqlJdbcBaseline(DataSource pool, boolean hasBlocks) {
    super(pool);
    this.hasBlocks = hasBlocks;
  }

  private String withGuards(String script) {
    return hasBlocks
        ? "BEGIN NOT ATOMIC\n"
            + script.replaceAll(GUARD, "IF ROW_COUNT() <> $1 THEN SIGNAL SQLSTATE '40001'; END IF")
            + ";\nEND"
        : script.replaceAll(GUARD, "DO ~0 + (ROW_COUNT() <> $1)");
  }

  private String script(Variant variant) {
    int lines = variant.lines;
    String end = variant.isJoined ? "" : "; COMMIT";
    String address = variant.hasAddress ? ADDRESS : "";
    String cases = repeat("WHEN ? THEN ?", lines, " ");
    String items = repeat("(?, ?, ?, ?, ?, ?, ?, ?)", lines, ", ");
    return withGuards(
        CHECKOUT.formatted(cases, repeat("?", lines, ", "), lines, items, end, address));
  }

  @Override
  Object timestamp(Instant time) {
    return LocalDateTime.ofInstant(time, ZoneOffset.UTC);
  }

  @Override
  void write(Connection connection, PricedOrder order, String digest) throws SQLException {
    Cart cart = order.cart;
    long id = order.id;
    long user = cart.user();
    long coupon = cart.coupon();
    long paid = order.paid;
    Object at = timestamp(order.time);
    List<Object> arguments = new ArrayList<>();
    Collections.addAll(arguments, user, cart.key(), digest, id, at);
    Collections.addAll(arguments, paid, at, user, paid);
    Collections.addAll(arguments, at, coupon);
    Collections.addAll(arguments, id, user, coupon, at, cart.total(), order.discount, paid, at, at);
    Collections.addAll(arguments, id, id, paid, at, at, at);
    Collections.addAll(arguments, id, user, coupon, -paid, at);
    Collections.addAll(arguments, id, id % EventRow.BUCKETS, id, user, paid, at);
    if (cart.address() != null) {
      Collections.addAll(arguments, addressRow(id, cart.address()));
    }
    addStocks(arguments, order, at);
    for (int i = 0; i < order.prices.length; i++) {
      Cart.Line line = cart.lines().get(i);
      Collections.addAll(arguments, id + i, id, line.sku(), order.prices[i]);
      Collections.addAll(arguments, line.quantity(), order.discountShares[i], at, at);
    }
    var variant = new Variant(order.prices.length, cart.address() != null, isJoined());
    execute(connection, scripts.computeIfAbsent(variant, this::script), arguments.toArray());
  }

  private static void addStocks(List<Object> arguments, PricedOrder order, Object at) {
    List<Cart.Line> lines = order.cart.lines();
    lines.forEach(line -> Collections.addAll(arguments, line.sku(), line.quantity()));
    arguments.add(at);
    lines.forEach(line -> arguments.add(line.sku()));
    lines.forEach(line -> Collections.addAll(arguments, line.sku(), line.quantity()));
    for (int i = 0; i < order.prices.length; i++) {
      Collections.addAll(arguments, lines.get(i).sku(), order.prices[i]);
    }
  }
}
