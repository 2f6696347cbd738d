package com.example.host;

import io.orderingengine.OrderingEngine;
import io.orderingengine.catalog.NewProduct;
import io.orderingengine.catalog.OutOfStock;
import io.orderingengine.catalog.ProductOption;
import io.orderingengine.jdbi.JdbiStore;
import io.orderingengine.jdbi.Schema;
import io.orderingengine.jdbi.imports.ShopImport;
import io.orderingengine.memory.InMemoryStore;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.Order;
import io.orderingengine.spi.OrderingStore;
import io.orderingengine.spi.Table;
import io.orderingengine.user.NewUser;
import io.orderingengine.user.User;
import io.orderingengine.value.Money;
import io.orderingengine.value.Outcome;
import javax.sql.DataSource;
import org.h2.jdbcx.JdbcDataSource;

/**
 * A standalone application that uses the published jars. With the in-memory store and with a
 * database, it sells the last mug and checks that a second checkout is rejected. It then imports a
 * user.
 */
public final class Main {
  private Main() {}

  /** Runs the checks, and throws if the engine does not behave as documented. */
  public static void main(String[] args) {
    var database = new JdbcDataSource();
    database.setURL("jdbc:h2:mem:shop;DB_CLOSE_DELAY=-1");
    Schema.in(database).migrate();
    sellTheLast("in memory", InMemoryStore.create());
    sellTheLast("in a database", JdbiStore.of(database).build());
    importUser(database);
  }

  private static void importUser(DataSource oldShop) {
    OrderingStore store = InMemoryStore.create();
    ShopImport.from(oldShop)
        .only(Table.USERS)
        .select(Table.USERS, "SELECT 7 AS id, 'Bob' AS name")
        .copyTo(store);
    if (store.queries().find(Table.USERS, 7) == null) {
      throw new AssertionError("expected the old shop's user");
    }
  }

  private static void sellTheLast(String where, OrderingStore store) {
    try (OrderingEngine engine = OrderingEngine.builder().store(store).build()) {
      NewUser ada = NewUser.named("Ada").openingBalance(Money.of(9_000));
      User user = engine.users().register(ada).orElseThrow();
      NewProduct mug = NewProduct.of("Acme", "Mug").option("red", Money.of(4_000), 1);
      ProductOption red = engine.catalog().add(mug).orElseThrow().options().get(0);
      Checkout cart = Checkout.by(user.id()).item(red.id(), 1);
      Order order = engine.orders().checkout(cart).orElseThrow();
      Outcome<Order> second = engine.orders().checkout(cart);
      boolean refused =
          second.equals(Outcome.rejected(new OutOfStock(red.id(), 1, 0)))
              && engine.balances().find(user.id()).orElseThrow().amount().equals(Money.of(5_000));
      if (!refused) {
        throw new AssertionError("expected the second checkout to be refused, saw " + second);
      }
      String how = Main.class.getModule().isNamed() ? "as a module" : "on the class path";
      System.out.println(
          "host program: sold for " + order.paymentAmount() + " " + where + " " + how);
    }
  }
}
