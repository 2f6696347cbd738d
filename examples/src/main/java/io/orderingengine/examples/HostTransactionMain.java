package io.orderingengine.examples;

import com.zaxxer.hikari.HikariConfig;
import com.zaxxer.hikari.HikariDataSource;
import io.orderingengine.OrderingEngine;
import io.orderingengine.catalog.NewProduct;
import io.orderingengine.exception.HostTransactionLostException;
import io.orderingengine.jdbi.HostConnection;
import io.orderingengine.jdbi.JdbiStore;
import io.orderingengine.jdbi.Schema;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.Order;
import io.orderingengine.user.NewUser;
import io.orderingengine.user.User;
import io.orderingengine.value.Money;
import io.orderingengine.value.Outcome;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;

/**
 * Demonstrates a checkout inside the application's transaction. The application's own row and the
 * order are committed or rolled back together.
 */
public final class HostTransactionMain {
  /** The connection of the current thread's open transaction. */
  private static final ThreadLocal<Connection> CURRENT = new ThreadLocal<>();

  private HostTransactionMain() {}

  public static void main(String[] args) throws SQLException {
    var config = new HikariConfig();
    config.setJdbcUrl("jdbc:h2:mem:host");
    config.setAutoCommit(false);
    config.setTransactionIsolation("TRANSACTION_READ_COMMITTED");
    try (HikariDataSource pool = new HikariDataSource(config);
        Connection connection = pool.getConnection();
        Statement statement = connection.createStatement()) {
      statement.execute("CREATE TABLE parcel (address VARCHAR(100) NOT NULL)");
      Schema.in(pool).migrate();
      JdbiStore store = JdbiStore.of(pool).joining(HostConnection.tracking(CURRENT::get)).build();
      try (OrderingEngine engine = OrderingEngine.builder().store(store).build()) {
        Checkout threeMugs = threeOfFiveMugs(engine);
        for (int attempt = 1; attempt <= 2; attempt++) {
          System.out.println("checkout " + attempt + ": " + ship(threeMugs, engine, pool));
          System.out.println("  rows in the parcel table: " + parcels(statement));
        }
      }
    }
  }

  private static Checkout threeOfFiveMugs(OrderingEngine engine) {
    NewUser rich = NewUser.named("Ada").openingBalance(Money.of(50_000));
    User ada = engine.users().register(rich).orElseThrow();
    NewProduct mugs = NewProduct.of("Acme", "Mug").option("red", Money.of(4_000), 5);
    return Checkout.by(ada.id())
        .item(engine.catalog().add(mugs).orElseThrow().option("red").id(), 3);
  }

  /**
   * Inserts a parcel row and checks out in one transaction.
   *
   * @throws HostTransactionLostException if the database has rolled the transaction back; retry the
   *     whole transaction
   */
  private static String ship(Checkout cart, OrderingEngine engine, HikariDataSource pool)
      throws SQLException {
    try (Connection connection = pool.getConnection();
        Statement statement = connection.createStatement()) {
      CURRENT.set(connection);
      statement.execute("INSERT INTO parcel VALUES ('to Ada')");
      Outcome<Order> outcome = engine.orders().checkout(cart);
      if (outcome.isAccepted()) {
        connection.commit();
      } else {
        connection.rollback();
      }
      return outcome.fold(
          order -> "committed order " + order.id(),
          rejection -> "rolled back after " + rejection.code());
    } finally {
      CURRENT.remove();
    }
  }

  private static int parcels(Statement statement) throws SQLException {
    try (ResultSet count = statement.executeQuery("SELECT COUNT(*) FROM parcel")) {
      count.next();
      return count.getInt(1);
    }
  }
}
