package io.orderingengine.examples;

import com.zaxxer.hikari.HikariDataSource;
import io.orderingengine.OrderingEngine;
import io.orderingengine.catalog.NewProduct;
import io.orderingengine.catalog.Product;
import io.orderingengine.jdbi.JdbiStore;
import io.orderingengine.jdbi.Schema;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.Order;
import io.orderingengine.payment.PaymentEvent;
import io.orderingengine.user.NewUser;
import io.orderingengine.user.User;
import io.orderingengine.value.Money;
import javax.sql.DataSource;

/** Demonstrates a card order in a database. */
public final class FirstTenMinutesMain {
  private FirstTenMinutesMain() {}

  public static void main(String[] args) {
    try (HikariDataSource pool = new HikariDataSource()) {
      pool.setJdbcUrl("jdbc:h2:mem:first-ten-minutes");
      sell(pool);
    }
  }

  private static void sell(DataSource dataSource) {
    Schema.in(dataSource).migrate(); // creates the tables
    JdbiStore store = JdbiStore.of(dataSource).build();
    try (OrderingEngine engine = OrderingEngine.builder().store(store).build()) {
      User ada = engine.users().register(NewUser.named("Ada")).orElseThrow();
      Product mug = engine.catalog().add(NewProduct.named("Mug", Money.of(1_900), 5)).orElseThrow();

      // Reserves the stock. A retry with the same idempotency key returns the same order.
      Checkout cart = Checkout.by(ada.id()).item(mug.onlyOption().id(), 2);
      Order order = engine.orders().place(cart, "cart-17").orElseThrow();

      // In your payment webhook, which may be delivered twice:
      PaymentEvent payment = PaymentEvent.received("pi_1", Money.of(3_800));
      Order paid = engine.payments().record(order.id(), payment).orElseThrow();
      System.out.println("order state: " + paid.state()); // AWAITING_SHIPMENT
    }
  }
}
