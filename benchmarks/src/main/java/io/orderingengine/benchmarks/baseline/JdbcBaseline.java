package io.orderingengine.benchmarks.baseline;

import io.orderingengine.benchmarks.shop.Address;
import io.orderingengine.benchmarks.shop.BusinessRuleException;
import io.orderingengine.benchmarks.shop.Cart;
import io.orderingengine.benchmarks.shop.ProductView;
import io.orderingengine.benchmarks.shop.SimulatedApplicationTransaction;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;

/**
 * The base class of the hand-written JDBC baselines. One query reads the cart's data without locks.
 * Conditional updates then write the order, with the most contended rows last.
 */
abstract class JdbcBaseline extends RetryingBaseline {
  static final String OUT_OF_STOCK = "out of stock";

  static final String INSERT_ADDRESS =
      "INSERT INTO " + Address.TABLE + " (order_id, name, street, city, postcode, country)";

  private static final String USED_KEY =
      """
      SELECT content, result_id FROM ordering_command_key
      WHERE scope = ? AND command = 'order' AND idempotency_key = ?""";

  private static final String CART =
      """
      SELECT d.price, d.stock, b.balance, c.discount_price
      FROM ordering_product_details d
      JOIN ordering_balance b ON b.id = ?
      JOIN ordering_issued_coupon i
        ON i.id = ? AND i.user_id = b.user_id AND i.status = 'ISSUED' AND i.expired_at > ?
      JOIN ordering_coupon c ON c.id = i.coupon_id
      WHERE d.id IN (%s) AND d.on_sale
      ORDER BY d.id""";

  private static final String PRODUCT =
      """
      SELECT d.id, d.option_value, d.price, d.stock, d.on_sale, p.brand, p.name
      FROM ordering_product p JOIN ordering_product_details d ON d.product_id = p.id
      WHERE p.id = ? ORDER BY d.id""";

  final DataSource pool;
  private final SimulatedApplicationTransaction transaction;

  /** The SQL queries that read a cart's data, cached by the number of cart lines. */
  private final Map<Integer, String> cartQueries = new ConcurrentHashMap<>();

  JdbcBaseline(DataSource pool) {
    this.pool = pool;
    transaction = new SimulatedApplicationTransaction(pool);
  }

  @Override
  public final void viewCart(Cart cart) throws SQLException {
    quote(cart);
  }

  @Override
  public final long quote(Cart cart) throws SQLException {
    try (Connection connection = pool.getConnection()) {
      return read(connection, cart).paid;
    }
  }

  @Override
  public final ProductView viewProduct(long product) throws SQLException {
    try (Connection connection = pool.getConnection();
        PreparedStatement query = connection.prepareStatement(PRODUCT)) {
      query.setLong(1, product);
      try (ResultSet row = query.executeQuery()) {
        BusinessRuleException.unless(row.next(), "no such product");
        var view = new ProductView(row.getString(6), row.getString(7), new ArrayList<>());
        do {
          view.options()
              .add(
                  new ProductView.Option(
                      row.getLong(1),
                      row.getString(2),
                      row.getLong(3),
                      row.getLong(4),
                      row.getBoolean(5)));
        } while (row.next());
        return view;
      }
    }
  }

  @Override
  final long checkout(Cart cart, String digest, boolean isRetry) throws SQLException {
    try (Connection connection = pool.getConnection()) {
      Long existing = isRetry ? findOrderByKey(connection, cart, digest) : null;
      if (existing != null) {
        return existing;
      }
      PricedOrder order = read(connection, cart);
      write(connection, order, digest);
      return order.id;
    }
  }

  @Override
  public final long checkoutInTransaction(Cart cart, Duration holdTime) throws SQLException {
    return transaction.run(
        holdTime,
        connection -> {
          PricedOrder order = read(connection, cart);
          write(connection, order, cart.digest());
          return order.id;
        });
  }

  /** Returns whether the current thread is in an application transaction. */
  final boolean isJoined() {
    return transaction.current() != null;
  }

  /** Checks the stock with a single query, without looking up the idempotency key. */
  @Override
  public final boolean isSoldOut(Cart cart) throws SQLException {
    try {
      viewCart(cart);
      return false;
    } catch (BusinessRuleException refused) {
      return OUT_OF_STOCK.equals(refused.getMessage());
    }
  }

  private static @Nullable Long findOrderByKey(Connection connection, Cart cart, String digest)
      throws SQLException {
    try (PreparedStatement query = connection.prepareStatement(USED_KEY)) {
      bind(query, cart.user(), cart.key());
      try (ResultSet key = query.executeQuery()) {
        if (!key.next()) {
          return null;
        }
        BusinessRuleException.unless(key.getString(1).equals(digest), "the key is another cart's");
        return key.getLong(2);
      }
    }
  }

  /** Reads the prices, stock, balance and coupon for a cart, and applies the business rules. */
  PricedOrder read(Connection connection, Cart cart) throws SQLException {
    int lines = cart.lines().size();
    String sql = cartQueries.computeIfAbsent(lines, n -> CART.formatted(repeat("?", n, ", ")));
    try (PreparedStatement query = connection.prepareStatement(sql)) {
      List<Object> arguments = new ArrayList<>();
      Collections.addAll(arguments, cart.user(), cart.coupon(), timestamp(Instant.now()));
      cart.lines().forEach(line -> arguments.add(line.sku()));
      bind(query, arguments.toArray());
      try (ResultSet row = query.executeQuery()) {
        long[] prices = new long[lines];
        long balance = 0;
        long discount = 0;
        for (int i = 0; i < lines; i++) {
          BusinessRuleException.unless(row.next(), "a SKU, the user or the coupon cannot be used");
          BusinessRuleException.unless(
              row.getLong(2) >= cart.lines().get(i).quantity(), OUT_OF_STOCK);
          prices[i] = row.getLong(1);
          balance = row.getLong(3);
          discount = row.getLong(4);
        }
        return new PricedOrder(cart, newId(cart), prices, balance, discount);
      }
    }
  }

  /**
   * Writes an order and its idempotency key. Commits unless the call is in an application
   * transaction.
   */
  abstract void write(Connection connection, PricedOrder order, String digest) throws SQLException;

  /** Returns the arguments for a row of {@link #INSERT_ADDRESS}. */
  static Object[] addressRow(long order, Address address) {
    return new Object[] {
      order, address.name(), address.street(), address.city(), address.postcode(), address.country()
    };
  }

  /** Converts an instant to the type that the JDBC driver expects. */
  Object timestamp(Instant time) {
    return time.atOffset(ZoneOffset.UTC);
  }

  /** Executes a statement, and returns the update count. */
  static int execute(Connection connection, String sql, Object... arguments) throws SQLException {
    try (PreparedStatement statement = connection.prepareStatement(sql)) {
      bind(statement, arguments);
      statement.execute();
      return statement.getUpdateCount();
    }
  }

  static void bind(PreparedStatement statement, Object... arguments) throws SQLException {
    for (int i = 0; i < arguments.length; i++) {
      statement.setObject(i + 1, arguments[i]);
    }
  }

  static String repeat(String text, int times, String separator) {
    return String.join(separator, Collections.nCopies(times, text));
  }
}
