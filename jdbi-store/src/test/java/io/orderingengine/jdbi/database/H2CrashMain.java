package io.orderingengine.jdbi.database;

import io.orderingengine.jdbi.JdbiStore;
import io.orderingengine.jdbi.Schema;
import io.orderingengine.jdbi.fixture.H2Databases;
import io.orderingengine.jdbi.fixture.MugShopFixture;
import io.orderingengine.jdbi.fixture.TestDatabase;
import io.orderingengine.order.Order;
import java.time.Duration;

/**
 * The child process of {@link H2CrashTest}. It places orders in an H2 file database and prints
 * their ids until the test kills it.
 */
final class H2CrashMain {
  private static final int CALLERS = 4;

  private H2CrashMain() {}

  public static void main(String[] arguments) {
    var pool = TestDatabase.pool(H2Databases.dataSource(arguments[0]));
    Schema.in(pool).migrate();
    var shop = new MugShopFixture(JdbiStore.of(pool).build(), Duration.ofSeconds(10));
    for (int i = 0; i < CALLERS; i++) {
      new Thread(() -> sell(shop)).start();
    }
  }

  private static void sell(MugShopFixture shop) {
    while (true) {
      Order order = shop.buy().orElseThrow();
      System.out.println("sold " + order.id().value() + ".");
    }
  }
}
