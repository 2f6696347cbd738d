package io.orderingengine.examples;

import com.zaxxer.hikari.HikariConfig;
import com.zaxxer.hikari.HikariDataSource;
import io.orderingengine.OrderingEngine;
import io.orderingengine.catalog.NewProduct;
import io.orderingengine.catalog.Product;
import io.orderingengine.jdbi.JdbiStore;
import io.orderingengine.jdbi.Schema;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.Order;
import io.orderingengine.user.NewUser;
import io.orderingengine.user.User;
import io.orderingengine.user.UserId;
import io.orderingengine.value.Money;
import javax.sql.DataSource;

/**
 * Demonstrates the engine on an H2 file database: acknowledged orders survive a restart. Each
 * command is idempotent, so running the program again changes nothing.
 */
public final class DatabaseMain {
  private DatabaseMain() {}

  public static void main(String[] args) {
    try (HikariDataSource pool = pool()) {
      Schema.in(pool).migrate();
      try (OrderingEngine engine = open(pool)) {
        System.out.println("checked out:     " + describe(checkout(engine)));
      }
    }

    // Reopen the pool and the engine, to show that the data was saved in the file.
    try (HikariDataSource pool = pool();
        OrderingEngine engine = open(pool)) {
      UserId ada = engine.users().findByExternalId("u-17").orElseThrow().id();
      Order order = engine.orders().forUser(ada).findByKey("cart-17").orElseThrow();
      System.out.println("after a restart: " + describe(order));
      System.out.println("Ada's balance:   " + engine.balances().find(ada).orElseThrow().amount());
    }
  }

  /**
   * Creates the connection pool. The application owns the pool; the engine never creates or closes
   * one.
   */
  private static HikariDataSource pool() {
    var config = new HikariConfig();
    // WRITE_DELAY=0 makes H2 write each commit before acknowledging it. The "async:" prefix keeps a
    // thread interrupt from closing the database file.
    config.setJdbcUrl("jdbc:h2:async:./target/first-shop;WRITE_DELAY=0");
    return new HikariDataSource(config);
  }

  private static OrderingEngine open(DataSource pool) {
    return OrderingEngine.builder().store(JdbiStore.of(pool).build()).build();
  }

  private static Order checkout(OrderingEngine engine) {
    User ada = engine.users().register(NewUser.named("Ada").externalId("u-17")).orElseThrow();
    engine.balances().topUp(ada.id(), Money.of(50_000), "topup-1").orElseThrow();
    NewProduct mugs = NewProduct.of("Acme", "Mug").option("red", Money.of(4_000), 5);
    Product mug = engine.catalog().add(mugs, "mug").orElseThrow();
    Checkout cart = Checkout.by(ada.id()).item(mug.option("red").id(), 2);
    return engine.orders().checkout(cart, "cart-17").orElseThrow();
  }

  private static String describe(Order order) {
    return "order " + order.id() + " is " + order.state() + ", paid " + order.paymentAmount();
  }
}
